//! The looks of the film: light, and dark where its reader has that.
//!
//! Without variables, which drawing programs do not know: a colour is said once, as `color`, and taken from there.

/// The colours of the page, and a line pattern for each proposer's ballots.
pub const STYLE: &str = "\
svg{font-family:system-ui,'Segoe UI',Roboto,'DejaVu Sans',sans-serif}
text{fill:#1d2330}.m{font-family:ui-monospace,Menlo,Consolas,'DejaVu Sans Mono',monospace;font-size:.94em}.b,.who{font-weight:650}
.mid{text-anchor:middle}.end{text-anchor:end}.c{fill:currentColor}
.h0{color:#0b62a8}.h1{color:#b0430a;stroke-dasharray:8 4}.h2{color:#6f3aa5;stroke-dasharray:2 4}
.h3{color:#086a5d;stroke-dasharray:10 3 2 3}.h4{color:#9c2260;stroke-dasharray:14 5}.h5{color:#5c5a00;stroke-dasharray:5 3}
.soft,.doing,.label,.old,.caption{fill:#565e6d}.old{text-decoration:line-through}
.paper{fill:#fbfaf7}.card{fill:#fff;stroke:#e2dfd6}.own{fill:#fff;stroke:currentColor;stroke-width:2}
.link{fill:none;stroke:#e2dfd6;stroke-width:1.5}.cut{stroke:#a4262c;stroke-dasharray:3 7}.bar{fill:none;stroke:#a4262c;stroke-width:3;stroke-linecap:round}
.wall{fill:none;stroke:#dbd2c1}
.ring{fill:#fff;stroke:currentColor;stroke-width:4.5}.disc,.slot{fill:currentColor;fill-opacity:.12}.disc{stroke:currentColor}
.none{color:#8d8f95}.ring.none{stroke-width:1.5}.disc.none,.slot.none{fill:none;stroke:#e2dfd6}.slot.none{stroke-dasharray:3 3}
.known{color:#1b6e4b}.gold{color:#855c00}.bad{color:#a4262c}.lone{fill:#fff;stroke:currentColor;stroke-width:2}
.know{fill:#e3f4ea;stroke:#1b6e4b;stroke-width:3}.track{opacity:.22}
.down .card,.down .own,.down .ring{fill:#3b4250}.down text,.down tspan{fill:#f0f1f4}.down .slot,.down .disc{opacity:.4}
.forming{fill:currentColor;fill-opacity:.1;stroke:currentColor;stroke-width:2;stroke-dasharray:2 5;stroke-linecap:round}
.chosen{fill:#fff3cf;stroke:#d9a520;stroke-width:2}.rival{fill:currentColor;fill-opacity:.1;stroke:currentColor;stroke-width:3}
.tag{fill:#fbfaf7;stroke:currentColor}.both{fill:none;stroke:#d9a520;stroke-width:3}
.thread{fill:none;stroke:#d9a520;stroke-width:3}.words{fill:#fff3cf;stroke:#d9a520;stroke-width:2}
.ask{fill:#fff;stroke:currentColor;stroke-width:2}.answer{fill:currentColor}.inlay{fill:none;stroke:#fff}.answer~text{fill:#fff}
.time{fill:#e2dfd6}.past{fill:#855c00}
";

/// What of it is otherwise in the dark.
pub const DARK: &str = "\
text{fill:#e8e6df}.h0{color:#6db3f2}.h1{color:#f2935c}.h2{color:#c39bf0}.h3{color:#5fcfbd}.h4{color:#f28ab8}.h5{color:#d3cf6b}
.soft,.doing,.label,.old,.caption{fill:#a2aab8}.paper,.tag{fill:#14171d}.card,.own,.ring,.lone,.ask{fill:#1b1f27}
.card,.link,.disc.none,.slot.none{stroke:#2a2f39}.cut,.bar{stroke:#ff9a94}.wall{stroke:#4a4f5a}
.none{color:#6b7280}.known{color:#6fd0a3}.gold{color:#f0c04a}.bad{color:#ff9a94}.know{fill:#14301f;stroke:#6fd0a3}
.down .card,.down .own,.down .ring{fill:#090b0e}.down text,.down tspan{fill:#a2aab8}.chosen,.words{fill:#3a2e10}
.inlay{stroke:#1b1f27}.answer~text{fill:#1b1f27}.time{fill:#2a2f39}.past{fill:#f0c04a}
";
