//! The style sheets of an animation, in a light and a dark theme. The *stage* is the animation's picture of the
//! cluster.
//!
//! The sheets avoid CSS variables, which drawing programs do not support. Instead, a class sets `color`, and other
//! rules use `currentColor`.

/// The CSS rules that a table needs. The stage uses several of these classes too.
macro_rules! table {
    (light) => {
        "\
.prose{text-anchor:start}.value,.who,.status{font-weight:650}
.ballot{font-family:ui-monospace,Menlo,Consolas,'DejaVu Sans Mono',monospace;font-size:.94em;fill:currentColor}
.none,.gray,.nack,.request,.reply,.ask,.tell{color:#6b7280;stroke-dasharray:none}.known,.grant{color:#1b6e4b}.gives-way{color:#855c00}.bad{color:#a4262c}
.doing,text.label,.old,.caption,.note{fill:#565e6d}.old .value{font-weight:400}
.vote,.slot{fill:currentColor;fill-opacity:.12}.vote,.framed{stroke:currentColor;stroke-dasharray:none}.framed{stroke-width:1.8}.conflict{stroke-dasharray:4 3}
.vote.none,.slot.none{fill:none;stroke:#e2dfd6}.slot.none{stroke-dasharray:3 3}.process .slot.none{stroke:none;fill:#8d8f95;fill-opacity:.08}.plate{fill:#fbfaf7}
.ground{fill:#fff3cf}.ground.bad{fill:#fdeceb}.note.gives-way,.note.bad,.solid{fill:currentColor}.inverse{fill:#fff}
.promise-mark,.source{fill:none;stroke:currentColor;stroke-width:2;stroke-dasharray:none}.source{stroke:#d9a520;stroke-width:2.5}
"
    };
    (dark) => {
        "\
.none,.gray,.nack,.request,.reply,.ask,.tell{color:#a2aab8}.known,.grant{color:#6fd0a3}.gives-way{color:#f0c04a}.bad{color:#ff9a94}
.doing,text.label,.old,.caption,.note{fill:#a2aab8}.vote.none,.slot.none{stroke:#4b5363}.plate{fill:#14171d}
.ground{fill:#3a2e10}.ground.bad{fill:#3c1b1b}.inverse{fill:#14171d}
"
    };
}

pub const TABLE: &str = table!(light);
pub const TABLE_DARK: &str = table!(dark);

/// The light theme: the web page's colors for the classes of the stage and the table.
pub const STYLE: &str = concat!(table!(light), "\
.process .doing,.bare .caption{font-size:12.5px}.small .who{font-size:12px}
.outline{fill:#fff;stroke:#8d8f95;stroke-width:2}.detailed .outline{stroke:#d5d1c6;stroke-width:1}
.process .lone{stroke:#8d8f95;stroke-width:2}.process .owner{stroke:currentColor;stroke-width:2}
.ring{fill:#fff;stroke:currentColor;stroke-dasharray:none}.outline.ring{stroke-width:4}.ring.none{stroke-width:1.5}.disc{fill:currentColor;opacity:.2}.disc.none{fill:none}
.asks{fill:none;stroke:#8d8f95;stroke-width:1.5}.answers{fill:#8d8f95}
.learned .lone,.learned .outline.ring{fill:#e3f4ea;stroke:#1b6e4b;stroke-width:3}.meter{fill:currentColor}.track{opacity:.22}
.mark{fill:none;stroke:#855c00;stroke-width:3}
.server .disc,.heartbeat .heading,.grant .heading{display:none}.leader .ring{fill:currentColor}.leader .who{fill:#fff}.crown{fill:#d9a520}.stale .crown{fill:#8d8f95}
.process.down .outline,.process.down .ring{fill:#3b4250}.process.down .who,.detailed.down text,.detailed.down tspan{fill:#f0f1f4}.down .slot{opacity:.1}.down .vote{opacity:.4}
.timeout,circle.grant,.lease{fill:none;stroke:#8d8f95;stroke-width:3}circle.grant{stroke:#1b6e4b}.lease{stroke:#fff}
.links,.wall,.ghost-of,.threads path{fill:none}.whole{stroke:#dedcd2;stroke-width:1.5}.severed{stroke:#a4262c;stroke-dasharray:3 7}
.bars,.ghost-of{stroke:#a4262c;stroke-width:3;stroke-linecap:round}.wall{stroke:#b3a68c}.stones{stroke:#e4dbc8;stroke-dasharray:22 2}
.quorum path{paint-order:stroke;stroke-width:4}.chosen+.rival{opacity:.7}.forming{stroke:currentColor;stroke-dasharray:3 4}.rival,.split .learned .lone,.down-label rect{fill:#fdeceb;stroke:#a4262c;stroke-dasharray:none}
.forming.hue-0{fill:#e6f0f9}.forming.hue-1{fill:#fbeadf}.forming.hue-2{fill:#f1e9f9}.forming.hue-3{fill:#e0f3ef}.forming.hue-4{fill:#fae6ef}.forming.hue-5{fill:#f2f1d8}
.chosen,.threads rect{fill:#fff3cf;stroke:#d9a520;stroke-width:2;stroke-dasharray:none}.tag .plate{stroke:currentColor}.tag text{font-size:12px}
.line{stroke:#d9a520;stroke-width:3}.end{fill:#d9a520}
.body{fill:#fff;stroke:currentColor;stroke-width:2}.heading,.filled .body,.heartbeat .body{fill:currentColor}.filled .body,.sign .body{stroke-dasharray:none}
.flight text{font-size:13px}.flight .ballot{fill:inherit}.filled text{fill:#fff}.quiet{opacity:.6}
.caption{paint-order:stroke;stroke:#fbfaf7;stroke-width:4px;stroke-linejoin:round}.server tspan{stroke-dasharray:none}
.down-label text{font-size:12px;fill:#a4262c}
.pointer{fill:none;stroke:#0b62a8;stroke-width:5;opacity:.45}.time{fill:#e2dfd6}.past{fill:#855c00}
");

/// The rules that the dark theme overrides.
pub const DARK: &str = concat!(table!(dark), "\
.outline,.ring,.body,.leader .who,.filled text{fill:#262c37}
.detailed .outline,.whole{stroke:#4b5363}.process .lone{stroke:#8d8f95}.process .owner{stroke:currentColor}
.learned .lone,.learned .outline.ring{fill:#14301f;stroke:#6fd0a3}circle.grant{stroke:#6fd0a3}.lease{stroke:#262c37}.mark{stroke:#f0c04a}
.process.down .outline,.process.down .ring{fill:#090b0e}.process.down .who,.detailed.down text,.detailed.down tspan{fill:#a2aab8}
.severed,.bars,.ghost-of{stroke:#ff9a94}.wall{stroke:#626a7a}.stones{stroke:#363c48}.chosen,.threads rect{fill:#3a2e10}
.forming.hue-0{fill:#16293b}.forming.hue-1{fill:#3a2417}.forming.hue-2{fill:#2b1f3d}.forming.hue-3{fill:#12302b}.forming.hue-4{fill:#3b1a2a}.forming.hue-5{fill:#2f2e12}
.rival,.split .learned .lone,.down-label rect{fill:#3c1b1b;stroke:#ff9a94}.down-label text{fill:#ff9a94}
.caption{stroke:#14171d}.pointer{stroke:#6db3f2}.time{fill:#2a2f39}.past{fill:#f0c04a}
");
