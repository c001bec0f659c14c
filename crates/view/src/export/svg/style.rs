//! The style sheets of the exported diagram, in a light and a dark theme. The CSS classes are the same as on the web
//! page.

pub const STYLE: &str = "\
.hue-1{stroke-dasharray:8 4}.hue-2{stroke-dasharray:2 4}.hue-3{stroke-dasharray:10 3 2 3}.hue-4{stroke-dasharray:14 5}.hue-5{stroke-dasharray:5 3}
text{font-size:12px}.lane{font-size:13px;text-anchor:end}.soft{fill:#565e6d}.roles{text-anchor:end;fill:#565e6d}
.legend text,.phase text,.title{text-anchor:start}.title{font-size:16px;font-weight:600}
path{fill:none}.lanes{stroke:#d5d1c6}.axis{stroke:#8d929c}.cut{fill:#efece3}.phase rect,.phase text{fill:currentColor}.phase rect{opacity:.08}
.nack{color:#565e6d}.beside{color:#6b7280}.outcome,.chosen{color:#855c00}.wrong,.crash,.violated,.crosses{color:#a4262c}.learned,.healed,.moment.restart{color:#1b6e4b}.restart{color:#1d2330}
.strokes path,.strokes circle{fill:none;stroke:currentColor;stroke-width:1.1}.strokes .two{stroke-width:2}.strokes .nack{stroke-width:1}
.strokes .head{fill:currentColor;stroke:none}.strokes .open{opacity:.45}.strokes .quiet{stroke-width:.8;stroke-dasharray:none;stroke-opacity:.3;fill-opacity:.3}.strokes .held{stroke-dasharray:1.5 4;stroke-linecap:round}.many .strokes path{stroke-width:.7}.many .strokes .two{stroke-width:1.4}
.crosses,.moment,.mark{stroke:currentColor}.crosses{stroke-width:1.8}.moment{stroke-dasharray:2 4}
.mark{stroke-width:3;stroke-linejoin:round;stroke-linecap:round}.mark.chosen{fill:currentColor;stroke:#fbfaf7;stroke-width:1.5}
text.says{font-size:12px;fill:currentColor;paint-order:stroke;stroke:#fbfaf7;stroke-width:4px;stroke-linejoin:round;stroke-dasharray:none}text.outcome{font-weight:700;stroke-width:8px}
";

pub const DARK: &str = "\
.soft,.roles{fill:#a2aab8}.lanes{stroke:#3a414e}.axis{stroke:#6c7380}.cut{fill:#1e232c}text.says,.mark.chosen{stroke:#14171d}
.nack,.beside{color:#a2aab8}.outcome,.chosen{color:#f0c04a}.wrong,.crash,.violated,.crosses{color:#ff9a94}.learned,.healed,.moment.restart{color:#6fd0a3}.restart{color:#e8e6df}
";
