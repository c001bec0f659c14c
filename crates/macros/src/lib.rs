//! The macro behind `t!`, which lets a translatable message capture variables as `format!` does.
//!
//! `paxos_sim::base::i18n` describes the syntax and has the tests.

use proc_macro::{Delimiter, Group, Ident, Literal, Punct, Spacing, Span, TokenStream, TokenTree};

/// Expands `[FORMAT] [PLAIN] MESSAGE, NAME = VALUE, …` to `FORMAT(source, count, &[&value, …])`, with the values in the
/// order of their first placeholders. A message without placeholders becomes `PLAIN(source)`, unless `PLAIN` is empty.
#[proc_macro]
pub fn message(input: TokenStream) -> TokenStream {
    expand(&Vec::from_iter(input))
        .unwrap_or_else(|error| code(&format!("compile_error!({error:?})")))
}

fn expand(tokens: &[TokenTree]) -> Result<TokenStream, String> {
    let [TokenTree::Group(format), TokenTree::Group(plain), rest @ ..] = tokens else {
        return Err("this macro is only for `t!` and its variants".into());
    };
    let mut parts = rest.split(|it| matches!(it, TokenTree::Punct(it) if it.as_char() == ','));
    let Source {
        text,
        names,
        span,
        is_plural,
    } = Source::parse(parts.next().unwrap_or_default())?;
    let mut given = Vec::new();
    for part in parts.filter(|it| !it.is_empty()) {
        let [TokenTree::Ident(name), TokenTree::Punct(_), value @ ..] = part else {
            return Err(
                "an argument must have the form `name = value`, with any comma in brackets".into(),
            );
        };
        let name = name.to_string();
        if !(names.contains(&name) || is_plural && name == "count") {
            return Err(format!("the message has no placeholder {{{name}}}"));
        }
        given.push((
            name,
            group(Delimiter::Parenthesis, value.iter().cloned().collect()),
        ));
    }
    if names.is_empty() && !is_plural && !plain.stream().is_empty() {
        return Ok(join([plain.stream(), group(Delimiter::Parenthesis, text)]));
    }
    let value = |name: &str| match given.iter().find(|it| it.0 == name) {
        Some((_, value)) => value.clone(),
        None => TokenTree::from(Ident::new(name, span)).into(),
    };
    let count = match is_plural {
        true => join([value("count"), code("as usize")]),
        false => code("1"),
    };
    let values = join(
        names
            .iter()
            .flat_map(|name| [code("&"), value(name), code(",")]),
    );
    let arguments = [
        text,
        code(","),
        count,
        code(", &"),
        group(Delimiter::Bracket, values),
    ];
    Ok(join([
        format.stream(),
        group(Delimiter::Parenthesis, join(arguments)),
    ]))
}

/// The English text of a message.
struct Source {
    /// An expression for the context, the singular and the plural, with gettext's separators.
    text: TokenStream,
    /// The distinct names of the placeholders, in order.
    names: Vec<String>,
    /// The place whose variables the placeholders capture.
    span: Span,
    is_plural: bool,
}

impl Source {
    fn parse(tokens: &[TokenTree]) -> Result<Self, String> {
        let (mut pieces, mut names) = (TokenStream::new(), Vec::new());
        let (mut span, mut is_plural) = (None, false);
        for token in tokens {
            let piece = match token {
                TokenTree::Literal(literal) => {
                    span = Some(literal.span());
                    add_names(&literal.to_string(), &mut names)?;
                    literal.clone()
                }
                TokenTree::Punct(it) if it.as_char() == '@' => Literal::string("\u{4}"),
                TokenTree::Punct(it) if it.as_char() == '|' => {
                    is_plural = true;
                    Literal::string("\0")
                }
                _ => return Err("a message must be a string literal".into()),
            };
            pieces.extend([
                TokenTree::from(piece),
                Punct::new(',', Spacing::Alone).into(),
            ]);
        }
        Ok(Self {
            text: join([code("concat!"), group(Delimiter::Parenthesis, pieces)]),
            names,
            span: span.ok_or("the message is missing")?,
            is_plural,
        })
    }
}

/// Adds the placeholders in the source code of a string literal.
fn add_names(literal: &str, names: &mut Vec<String>) -> Result<(), String> {
    for (at, _) in literal
        .match_indices('{')
        .filter(|it| !literal[..it.0].ends_with("\\u"))
    {
        let name = literal[at + 1..].split('}').next().unwrap_or_default();
        if name.is_empty() || !name.chars().all(|it| it.is_ascii_lowercase() || it == '_') {
            return Err(format!(
                "the placeholder {{{name}}} must be a name in lowercase letters"
            ));
        }
        if !names.iter().any(|it| it == name) {
            names.push(name.into());
        }
    }
    Ok(())
}

fn code(text: &str) -> TokenStream {
    text.parse().unwrap_or_default()
}

fn group(delimiter: Delimiter, content: TokenStream) -> TokenStream {
    TokenTree::from(Group::new(delimiter, content)).into()
}

fn join(parts: impl IntoIterator<Item = TokenStream>) -> TokenStream {
    parts.into_iter().collect()
}
