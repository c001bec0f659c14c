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
.none,.gray,.nack,.request,.reply,.ask,.tell{color:#6b7280}.known,.grant{color:#1b6e4b}.gives-way{color:#855c00}.bad{color:#a4262c}
.doing,text.label,.old,.caption,.note{fill:#565e6d}.old .value{font-weight:400}
.vote,.slot{fill:currentColor;fill-opacity:.12}.vote,.framed{stroke:currentColor}.framed{stroke-width:1.8}.conflict{stroke-dasharray:4 3}
.vote.none,.slot.none{fill:none;stroke:#e2dfd6}.slot.none{stroke-dasharray:3 3}.process .slot.none{stroke:none;fill:#8d8f95;fill-opacity:.08}.plate{fill:#fbfaf7}
.ground{fill:#fff3cf}.ground.bad{fill:#fdeceb}.note.gives-way,.note.bad,.solid{fill:currentColor}.inverse{fill:#fff}
.promise-mark,.source{fill:none;stroke:currentColor;stroke-width:2}.source{stroke:#d9a520;stroke-width:2.5}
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
.ring{fill:#fff;stroke:currentColor}.outline.ring{stroke-width:4}.ring.none{stroke-width:1.5}.disc{fill:currentColor;opacity:.2}.disc.none{fill:none}
.asks{fill:none;stroke:#8d8f95;stroke-width:1.5}.answers{fill:#8d8f95}
.learned .lone,.learned .outline.ring{fill:#e3f4ea;stroke:#1b6e4b;stroke-width:3}.meter{fill:currentColor}.track{opacity:.22}
.name-badge rect{fill:currentColor}.name-badge .who{fill:#fff}.down .name-badge rect{opacity:.2}
.server .disc,.heartbeat .heading,.grant .heading{display:none}.leads .ring,.leads .owner{fill:currentColor}.leads.detailed .ring{stroke:#fff}.leads.detailed .slot{fill:#fff;fill-opacity:.92}.leads .disc~.who,.leads.detailed .who,.leads.detailed .doing{fill:#fff}.fault{fill:#a4262c}.client .outline{stroke-width:1}.crown{fill:#d9a520}.stale .crown{fill:none;stroke:#8d8f95;stroke-width:1.5}
.process.down .outline,.process.down .ring{fill:#dedcd2}.process.down .who,.detailed.down text,.detailed.down tspan{fill:#4a5160}.down .slot{opacity:.1}.down .vote{opacity:.4}
.timeout,.timer{color:#8d8f95}.countdown{fill:currentColor}.countdown path,.timer{stroke:currentColor;stroke-linecap:round}.timer{stroke-width:4}.lease{color:#1b6e4b;fill:currentColor}
.links,.wall,.ghost-of,.threads path{fill:none}.whole{stroke:#dedcd2;stroke-width:1.5}.severed{stroke:#a4262c;stroke-width:1.5;stroke-dasharray:.1 6;stroke-linecap:round;opacity:.5}
.bars,.ghost-of{stroke:#a4262c;stroke-width:3;stroke-linecap:round}.wall{stroke:#a4262c;stroke-width:2;stroke-dasharray:9 6;stroke-linecap:round}
.parted,.rival{color:#a4262c}.parted rect{fill:#fff;stroke:currentColor}.parted path{fill:none;stroke:currentColor;stroke-width:1.1}.parted text{font-size:12px;font-weight:650}
.parted text,.parted.even rect{fill:currentColor}.even text{fill:#fff}.even path{stroke:#fff}
.chosen{color:#d9a520}.quorum path{fill:none;stroke:currentColor;stroke-width:2.5}.quorum .glow{stroke-width:11;opacity:.13}
.tag .plate,.seal circle{stroke:currentColor;stroke-width:1.5}.tag text{font-size:12px}.tag path,.seal path{fill:currentColor;stroke:currentColor;stroke-width:1.8}.chosen path{color:#855c00}
.tag.chosen .plate,.chosen circle,.threads rect{fill:#fff3cf}.threads rect{stroke:#d9a520;stroke-width:2}
.tag.rival .plate,.rival circle,.split .learned .lone,.down-label rect{fill:#fdeceb;stroke:#a4262c}
.line{stroke:#d9a520;stroke-width:3}.end{fill:#d9a520}
.body{fill:#fff;stroke:currentColor;stroke-width:2}.heading,.filled .body,.heartbeat .body{fill:currentColor}
.flight text{font-size:13px}.flight .ballot{fill:inherit}.filled text{fill:#fff}.quiet{opacity:.6}
.caption{paint-order:stroke;stroke:#fbfaf7;stroke-width:4px;stroke-linejoin:round}
.down-label text{font-size:12px;fill:#a4262c}
.pointer{fill:none;stroke:#0b62a8;stroke-width:5;opacity:.45}.time{fill:#e2dfd6}.past{fill:#855c00}
");

/// The rules that the dark theme overrides.
pub const DARK: &str = concat!(table!(dark), "\
.outline,.ring,.body,.leads.detailed .slot,.leads .disc~.who,.leads.detailed .who,.leads.detailed .doing,.name-badge .who,.filled text,.parted rect,.even text{fill:#262c37}
.detailed .outline,.whole{stroke:#4b5363}.process .lone{stroke:#8d8f95}.process .owner{stroke:currentColor}
.learned .lone,.learned .outline.ring{fill:#14301f;stroke:#6fd0a3}.lease{color:#6fd0a3}.fault{fill:#ff9a94}
.process.down .outline,.process.down .ring{fill:#090b0e}.process.down .who,.detailed.down text,.detailed.down tspan{fill:#a2aab8}
.severed,.bars,.ghost-of,.wall{stroke:#ff9a94}.parted,.rival{color:#ff9a94}.chosen path{color:#f0c04a}.even path{stroke:#262c37}
.tag.chosen .plate,.chosen circle,.threads rect{fill:#3a2e10}
.tag.rival .plate,.rival circle,.split .learned .lone,.down-label rect{fill:#3c1b1b;stroke:#ff9a94}.down-label text{fill:#ff9a94}
.caption{stroke:#14171d}.pointer{stroke:#6db3f2}.time{fill:#2a2f39}.past{fill:#f0c04a}
");
