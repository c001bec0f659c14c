//! The font and the colors that all exported pictures share. These style sheets avoid CSS variables, which drawing
//! programs do not support.

/// The light theme, with a color for each proposer.
pub const BASE: &str = "\
svg{font-family:system-ui,'Segoe UI',Roboto,'DejaVu Sans',sans-serif;text-anchor:middle}text{fill:#1d2330}.paper{fill:#fbfaf7}
.hue-0{color:#0b62a8}.hue-1{color:#b0430a}.hue-2{color:#6f3aa5}.hue-3{color:#086a5d}.hue-4{color:#9c2260}.hue-5{color:#5c5a00}
";

/// The rules that the dark theme overrides.
pub const BASE_DARK: &str = "\
text{fill:#e8e6df}.paper{fill:#14171d}
.hue-0{color:#6db3f2}.hue-1{color:#f2935c}.hue-2{color:#c39bf0}.hue-3{color:#5fcfbd}.hue-4{color:#f28ab8}.hue-5{color:#d3cf6b}
";
