//! The style sheets of a diagram. They add to those of the tables, and avoid CSS variables for the same reason.

use crate::export::film::{TABLE, TABLE_DARK};
use crate::export::style::{BASE, BASE_DARK};

const LIGHT: &str = "\
.label-block{font-size:13px}.flush{text-anchor:end}.ink{color:#1d2330}.soft{color:#565e6d}.colored,.tip{fill:currentColor}
.edged,.wire{stroke:currentColor;stroke-width:1.5}.wire,.life{fill:none;stroke-linejoin:round}
.edged{stroke-width:1.2}.gives-way.edged,.thread{stroke:#d9a520}.thread{stroke-width:2.5}.thread-tip{fill:#d9a520}
.life{stroke:#c9c6bc;stroke-width:1.2}.dashed{stroke-dasharray:5 3}.dotted{stroke-dasharray:1.5 3.5}.faint{opacity:.6}
.tint{fill:currentColor;fill-opacity:.06}.life-tip{fill:#a9a69c}
";

const DARK: &str = ".ink{color:#e8e6df}.soft{color:#a2aab8}.life{stroke:#4b5363}\n";

/// Returns the light theme, and the rules that the dark theme overrides.
pub fn sheets() -> [String; 2] {
    [
        [BASE, TABLE, LIGHT].concat(),
        [BASE_DARK, TABLE_DARK, DARK].concat(),
    ]
}
