//! The looks of a drawing, in itself: light, and dark where its reader has that.

/// The colours of the page, and a line pattern for each proposer's ballots.
pub const STYLE: &str = "\
text { font: 13px system-ui, 'Segoe UI', Roboto, 'DejaVu Sans', sans-serif; fill: #1d2330; }
.paper { fill: #fbfaf7; } .soft { fill: #565e6d; font-size: 12px; } .title { font-size: 17px; font-weight: 600; }
.lanes { stroke: #e2dfd6; fill: none; } .axis { stroke: #8d929c; fill: none; }
.s { fill: none; stroke-width: 1.4; } .s.two { stroke-width: 2.8; } .s.nack { stroke-width: 1; } .s.open { opacity: 0.5; }
.h0 { stroke: #0b62a8; } .h1 { stroke: #b0430a; stroke-dasharray: 8 4; } .h2 { stroke: #6f3aa5; stroke-dasharray: 2 4; }
.h3 { stroke: #086a5d; stroke-dasharray: 10 3 2 3; } .h4 { stroke: #9c2260; stroke-dasharray: 14 5; } .h5 { stroke: #5c5a00; stroke-dasharray: 5 3; }
.s.nack { stroke: #565e6d; }
.end { stroke-dasharray: none; stroke-width: 1.4; } .end.full { stroke-width: 4; stroke-linecap: round; }
.lost { fill: none; stroke: #a4262c; stroke-width: 1.8; }
.mark { fill: none; stroke: #1d2330; stroke-width: 2.4; stroke-linejoin: round; stroke-linecap: round; }
.chosen { fill: #855c00; stroke: #fbfaf7; stroke-width: 1.5; } .learned { stroke: #1b6e4b; stroke-width: 3; }
.crash, .violated { stroke: #a4262c; stroke-width: 3; }
.cut { fill: #efece3; } .says.says { font-size: 11px; paint-order: stroke; stroke: #fbfaf7; stroke-width: 3px; stroke-linejoin: round; stroke-dasharray: none; }
.says.h0 { fill: #0b62a8; } .says.h1 { fill: #b0430a; } .says.h2 { fill: #6f3aa5; } .says.h3 { fill: #086a5d; } .says.h4 { fill: #9c2260; }
.says.h5 { fill: #5c5a00; } .says.nack { fill: #565e6d; }
.many .s { stroke-width: 0.7; } .many .s.two { stroke-width: 1.4; } .many .s.nack { stroke-width: 0.5; }
.moment { fill: none; stroke: #855c00; stroke-dasharray: 2 4; } .moment.violated { stroke: #a4262c; stroke-width: 1; }
@media (prefers-color-scheme: dark) {
text { fill: #e8e6df; } .paper { fill: #14171d; } .soft { fill: #a2aab8; } .lanes { stroke: #2a2f39; }
.axis { stroke: #6c7380; } .cut { fill: #1e232c; } .says.says { stroke: #14171d; }
.says.h0 { fill: #6db3f2; } .says.h1 { fill: #f2935c; } .says.h2 { fill: #c39bf0; } .says.h3 { fill: #5fcfbd; } .says.h4 { fill: #f28ab8; }
.says.h5 { fill: #d3cf6b; } .says.nack { fill: #a2aab8; }
.h0 { stroke: #6db3f2; } .h1 { stroke: #f2935c; } .h2 { stroke: #c39bf0; } .h3 { stroke: #5fcfbd; } .h4 { stroke: #f28ab8; } .h5 { stroke: #d3cf6b; }
.s.nack { stroke: #a2aab8; } .lost { stroke: #ff9a94; } .mark { stroke: #e8e6df; }
.chosen { fill: #f0c04a; stroke: #14171d; } .learned { stroke: #6fd0a3; } .crash, .violated { stroke: #ff9a94; }
.moment { stroke: #f0c04a; } .moment.violated { stroke: #ff9a94; }
}
";
