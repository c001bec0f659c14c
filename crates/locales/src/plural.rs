//! Evaluates the C expression in a catalog's `Plural-Forms` header.

/// The binary operators, from the loosest to the tightest.
const LEVELS: [&[&str]; 5] = [
    &["||"],
    &["&&"],
    &["==", "!="],
    &["<=", ">=", "<", ">"],
    &["%"],
];

struct Reader<'a> {
    rest: &'a str,
    count: u64,
}

/// Returns the plural form for a count, or `None` if the expression is invalid.
pub fn form(expression: &str, count: u64) -> Option<u64> {
    let rest = &String::from_iter(expression.split_whitespace());
    let mut reader = Reader { rest, count };
    reader.conditional().filter(|_| reader.rest.is_empty())
}

impl Reader<'_> {
    fn take(&mut self, token: &str) -> Option<()> {
        self.rest.strip_prefix(token).map(|rest| self.rest = rest)
    }

    fn conditional(&mut self) -> Option<u64> {
        let condition = self.binary(0)?;
        if self.take("?").is_none() {
            return Some(condition);
        }
        let (then, (), otherwise) = (self.conditional()?, self.take(":")?, self.conditional()?);
        Some(if condition == 0 { otherwise } else { then })
    }

    fn binary(&mut self, level: usize) -> Option<u64> {
        let Some(operators) = LEVELS.get(level) else {
            return self.operand();
        };
        let mut left = self.binary(level + 1)?;
        while let Some(&operator) = operators.iter().find(|it| self.take(it).is_some()) {
            let right = self.binary(level + 1)?;
            left = match operator {
                "||" => (left != 0 || right != 0).into(),
                "&&" => (left != 0 && right != 0).into(),
                "==" => (left == right).into(),
                "!=" => (left != right).into(),
                "<=" => (left <= right).into(),
                ">=" => (left >= right).into(),
                "<" => (left < right).into(),
                ">" => (left > right).into(),
                _ => left.checked_rem(right)?,
            };
        }
        Some(left)
    }

    fn operand(&mut self) -> Option<u64> {
        if self.take("n").is_some() {
            return Some(self.count);
        }
        if self.take("(").is_some() {
            return self.conditional().filter(|_| self.take(")").is_some());
        }
        let end = self.rest.find(|it: char| !it.is_ascii_digit());
        let (digits, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        self.rest = rest;
        digits.parse().ok()
    }
}

#[cfg(test)]
mod tests {
    use super::form;

    #[test]
    fn polish_has_three_forms() {
        let polish = "(n==1 ? 0 : n%10>=2 && n%10<=4 && (n%100<10 || n%100>=20) ? 1 : 2)";
        assert_eq!(
            [1, 2, 5, 12, 22, 101].map(|n| form(polish, n).unwrap()),
            [0, 1, 2, 2, 1, 2]
        );
        assert_eq!(
            ["n != 1", "n % 0", "(n", "n n", "EXPRESSION"].map(|it| form(it, 2)),
            [Some(1), None, None, None, None]
        );
    }
}
