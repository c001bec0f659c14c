//! Reads an exported sequence diagram as a person would.

/// How a message ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fate {
    Arrived,
    Lost,
    Waiting,
}

/// One message in a text diagram.
#[derive(Debug)]
pub struct Arrow {
    pub line: usize,
    pub from: String,
    pub to: String,
    pub fate: Fate,
    pub label: String,
    /// Whether it starts on its sender's lifeline.
    pub touches_sender: bool,
}

#[derive(Default)]
pub struct Diagram {
    pub arrows: Vec<Arrow>,
    /// The fate of each end of a line. A shared lifeline has one end for several arrows.
    pub ends: Vec<Fate>,
    /// The lines without an arrow, each with its number.
    pub remarks: Vec<(usize, String)>,
    pub key: Vec<String>,
}

impl Diagram {
    pub fn read(text: &str) -> Self {
        let mut lines = text.lines();
        let head = lines.next().unwrap().split(" [").next().unwrap();
        let names = head
            .split("  ")
            .map(str::trim)
            .filter(|name| !name.is_empty());
        let lifelines = Vec::from_iter(names.map(|name| (head.find(name).unwrap(), name)));
        let width = lifelines.last().unwrap().0 + 1;
        let mut diagram = Self::default();
        for (number, line) in lines.enumerate() {
            let label = line.get(width..).and_then(|rest| rest.strip_prefix("  "));
            match label {
                None => diagram.key.push(line.into()),
                Some(label) if line[..width].contains(['+', 'X', '*', '=']) => {
                    diagram.remarks.push((number, label.into()));
                }
                Some(label) => {
                    diagram.add_line(number, &line.as_bytes()[..width], label, &lifelines)
                }
            }
        }
        diagram
    }

    fn add_line(&mut self, line: usize, cells: &[u8], label: &str, lifelines: &[(usize, &str)]) {
        let (mut senders, mut receivers) = (Vec::new(), Vec::new());
        for &(column, names) in lifelines {
            let near = &cells[column.saturating_sub(1)..cells.len().min(column + 2)];
            let has = |signs: &[u8]| near.iter().any(|cell| signs.contains(cell));
            if has(b"o@~") {
                senders.push((names, has(b"o")));
            }
            for (signs, fate) in [
                (&b"<>@"[..], Fate::Arrived),
                (b"x", Fate::Lost),
                (b"?", Fate::Waiting),
            ] {
                receivers.extend(has(signs).then_some((names, fate)));
            }
        }
        if senders.is_empty() {
            senders.push((receivers[0].0, false));
        }
        let is_detached = label.contains("sent before the crash");
        for &(from, has_dot) in &senders {
            for &(to, fate) in &receivers {
                self.ends.push(fate);
                for from in from.split(", ") {
                    self.arrows.extend(to.split(", ").map(|to| Arrow {
                        line,
                        from: from.into(),
                        to: to.into(),
                        fate,
                        label: label.into(),
                        touches_sender: has_dot || !is_detached,
                    }));
                }
            }
        }
    }
}

/// The symbols of an SVG diagram, without those of its key.
#[derive(Debug, Default)]
pub struct Picture {
    pub ends: Vec<Fate>,
    pub senders: Vec<(f64, f64)>,
    /// The position, top and bottom of each stretch in which a process is down.
    pub downtimes: Vec<(f64, f64, f64)>,
    pub has_tail: bool,
    pub has_ring: bool,
    pub has_quorum: bool,
    pub texts: Vec<String>,
}

impl Picture {
    pub fn read(svg: &str) -> Self {
        let document = roxmltree::Document::parse(svg).unwrap();
        let mut picture = Self::default();
        for node in document.descendants() {
            if node.has_tag_name("text") {
                picture.texts.extend(node.text().map(String::from));
            }
            if !node
                .ancestors()
                .any(|group| group.has_attribute("transform"))
            {
                picture.add(node);
            }
        }
        picture
    }

    fn add(&mut self, node: roxmltree::Node) {
        let get = |name| node.attribute(name).unwrap_or_default();
        let number = |name| get(name).parse::<f64>().unwrap();
        match (node.tag_name().name(), get("class")) {
            ("circle", "tip") if number("r") < 4.0 => {
                self.senders.push((number("cx"), number("cy")))
            }
            ("circle", "wire") => {
                self.has_ring = true;
                self.ends.push(Fate::Arrived);
            }
            ("circle", "plate edged soft" | "wire dotted soft") => self.ends.push(Fate::Waiting),
            ("path", "tip") => self.ends.push(Fate::Arrived),
            // The cross of a crash shares its group with a label.
            ("path", "wire bad")
                if node
                    .next_sibling_element()
                    .is_none_or(|next| !next.has_tag_name("g")) =>
            {
                self.ends.push(Fate::Lost);
            }
            ("path", "plate edged") => self.has_tail = true,
            ("path", "thread-tip gives-way") => self.has_quorum = true,
            ("path", "life dotted") => {
                let numbers = get("d").split(['M', 'L', ' ']).flat_map(str::parse);
                let numbers: Vec<f64> = numbers.collect();
                self.downtimes.push((numbers[0], numbers[1], numbers[3]));
            }
            _ => {}
        }
    }
}
