//! Exports a program's run.

use paxos_view::export::{
    ExportError, ExportFile, Film, Format, Transcript, figure_of_program, space_time_diagram, stem,
};

use crate::error::ProgramError;
use crate::playback::Playback;

impl Playback {
    /// Exports the run so far, in a format that `paxos export --as` knows.
    ///
    /// # Errors
    /// If the format is unknown or needs Paxos's own variables, or the run is too long for it.
    pub fn export(&self, format: &str) -> Result<ExportFile, ProgramError> {
        self.export_with_link(format, None)
    }

    /// The same, and a figure links to the live run at this URL.
    #[doc(hidden)]
    pub fn export_with_link(
        &self,
        format: &str,
        url: Option<&str>,
    ) -> Result<ExportFile, ProgramError> {
        let failed = |why: ExportError| ProgramError::new("", None, why);
        let run = &self.run;
        let events = run.recorded().to_vec();
        let transcript = Transcript::new(run.title(), self.names(), run.cluster(), &events);
        let mut note = None;
        let (ending, media_type, text) = match Format::parse(format) {
            _ if format == "html" => {
                let figure = figure_of_program(run, &self.file.source, url);
                (".html", "text/html", figure.map_err(failed)?)
            }
            Ok(Format::Svg) => (".svg", "image/svg+xml", space_time_diagram(run)),
            Ok(Format::SvgAnimated) => (
                "-animated.svg",
                "image/svg+xml",
                Film::of_run(run).map_err(failed)?.animated(),
            ),
            Ok(Format::Mermaid) => {
                let text;
                (text, note) = transcript.mermaid();
                (".mmd", "text/vnd.mermaid", text)
            }
            Ok(Format::ShiViz) => (
                ".log",
                "text/plain",
                transcript.shiviz(None).map_err(failed)?,
            ),
            Ok(Format::Scenario) => (".json", "application/json", self.file.to_json()),
            Ok(Format::Itf | Format::Tla) => {
                let why =
                    format!("{format} needs the variables of Paxos, but this run uses a program");
                return Err(ProgramError::new("", None, why));
            }
            Err(why) => return Err(failed(why)),
        };
        let name = stem(&run.scenario().id) + ending;
        Ok(ExportFile {
            name,
            media_type,
            text,
            note,
        })
    }
}
