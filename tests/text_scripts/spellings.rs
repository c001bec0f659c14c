//! Tests scripts as people type them. Each is read as it is meant, or an error or a warning names the
//! word that is in doubt.

use paxos_playground::scenario::Scenario;
use paxos_playground::scenario::text::Compiled;

use super::problem;

const CLEAN: &str = "title: Café\nacceptors A B C\nZoë proposes x in round 3\nZoë prepare -> all\nZoë accept -> A B\nexpect chosen x\n";

fn declared(script: &str) -> String {
    let scenario = Scenario::parse(script).unwrap_or_else(|why| panic!("{script}: {why}"));
    Vec::from_iter(scenario.setup.processes.iter().map(|spec| &*spec.name)).join(" ")
}

#[test]
fn lists_and_ranges_declare_each_process() {
    let three = [
        "A，B，C",
        "A、B、C",
        "A;B;C",
        "A, B & C",
        "A, B, and C.",
        "A、B和C。",
        "= A B C",
        "： A B C",
        "A-C",
        "A–C",
        "A..C",
        "A … C",
        "A to C",
        "A, B &amp; C",
        "A B C // the voters",
        "A B C ＃ 三个",
        "A\u{200b} B\u{a0}C\u{feff}",
    ];
    for list in three {
        assert_eq!(declared(&format!("acceptors {list}")), "A B C", "{list}");
    }
    for list in [
        "S1-S5",
        "S1..S5",
        "S1...S5",
        "S1-5",
        "S1～S5",
        "S1〜S5",
        "S1 - S5",
        "S1, S2, ..., S5",
        "S1-S3 S4 S5",
        "S1到S5",
    ] {
        assert_eq!(
            declared(&format!("servers {list}")),
            "S1 S2 S3 S4 S5",
            "{list}"
        );
    }
    assert_eq!(
        declared("acceptors S₁-S₃\nlearners 甲、乙和丙"),
        "S₁ S₂ S₃ 甲 乙 丙"
    );
    for (list, names) in [
        ("甲和乙和丙", "甲 乙 丙"),
        ("甲、乙以及丙", "甲 乙 丙"),
        ("北京、上海和乌鲁木齐", "北京 上海 乌鲁木齐"),
        ("北京、呼和浩特、上海", "北京 呼和浩特 上海"),
        ("北京、上海、呼和浩特", "北京 上海 呼和浩特"),
        ("علی، رضا", "علی رضا"),
        ("张三、李和平、王五", "张三 李和平 王五"),
        ("参与者A 参与者B", "参与者A 参与者B"),
        ("甲 乙 丙\nlearners 乙和丙", "甲 乙 丙"),
    ] {
        assert_eq!(declared(&format!("acceptors {list}")), names);
    }
    assert_eq!(
        declared("acceptors node-08-node-10"),
        "node-08 node-09 node-10"
    );
}

#[test]
fn names_in_any_writing_system_stay_whole() {
    for list in [
        "us-east",
        "us-east us-uk eu-west",
        "dc1-1 dc1-2 dc2-1",
        "节点1 节点2 和尚",
        "नोड्स कम्प्यूटर",
        "เซิร์ฟเวอร์ โหนด",
        "خادم عميل",
        "α β γ",
        "🍎 👩‍🚀 ❤️",
        "A A' A_1",
        "n1@host db:1 10.0.0.1 node#1",
        "us/east us/west",
        "1 2 3",
        "one two three",
        "A B witness",
        "a b c",
        "lost twice slot log heal view protocol partition",
    ] {
        assert_eq!(declared(&format!("acceptors {list}")), list);
    }
    assert_eq!(
        declared("servers rack1-2 rack3-4\ncrash rack1-2"),
        "rack1-2 rack3-4"
    );
    assert_eq!(declared("acceptors \"A1-A5\" \"are\""), "A1-A5 are");
    assert_eq!(
        declared("servers leader F1 F2\nleader proposes x"),
        "leader F1 F2"
    );
}

#[test]
fn words_that_became_keywords_still_work_as_names_and_values() {
    let script = "acceptors lost twice slot\nheal proposes log\nheal prepare -> slot lost\nheal accept -> lost twice\nexpect log chosen";
    assert_eq!(declared(script), "lost twice slot heal");
    for value in [
        "你好，世界",
        "a=>b",
        "R&D",
        "http://x",
        "C#",
        "Hello!",
        "wait...",
        "x|y",
    ] {
        let script = CLEAN.replace(" x", &format!(" {value}"));
        assert!(
            Scenario::parse(&script)
                .unwrap()
                .to_json()
                .contains(&format!("\"{value}\"")),
            "{value}"
        );
    }
}

#[test]
fn prose_and_counts_are_pointed_out_by_the_word() {
    for (list, word) in [
        ("are A, B and C", "are"),
        ("are alice and bob", "are"),
        ("A B C – the voters", "–"),
        ("A B C - voters", "-"),
        ("A B C (the voters)", "(the voters)"),
        ("A B C the voters", "the"),
        ("A B C 三个接受者", "三个接受者"),
        ("A B C# the voters", "C#"),
        ("A, B und C", "und"),
        ("A + B + C", "+"),
        ("A/B/C", "A/B/C"),
        ("A&B", "A&B"),
        ("A-B-C", "A-B-C"),
        ("A.B.C", "A.B.C"),
        ("S1 S2 ... Sn", "..."),
        ("A5-A1", "A5-A1"),
        ("甲 乙和丙", "乙和丙"),
        ("甲和乙 丙", "甲和乙"),
        ("서울 부산 그리고 대구", "그리고"),
        ("A1からA5", "A1からA5"),
        ("A・B・C", "A・B・C"),
        ("Ana Luis y Marta", "y"),
        ("A1 bis A5", "bis"),
        ("A B C /* voters */", "/*"),
        ("A B C etc.", "etc"),
        ("甲、乙、丙 三个节点", "三个节点"),
        ("甲、乙、丙等", "丙等"),
        ("a, b y c", "y"),
        ("A1-An", "A1-An"),
        ("甲-丙", "甲-丙"),
        ("A1-3 B1-2", "A1-3"),
        ("New York, London, Tokyo", "York"),
        ("alice, bob und carol", "und"),
        ("A B C, Learner L", "Learner"),
        ("3", "3"),
        ("three", "three"),
        ("3: A B C", "3:"),
    ] {
        let compiled = Compiled::of(&format!(
            "proposers P\nacceptors {list}\nP proposes x in round 3\nP prepare -> all"
        ));
        let mut remarks = compiled.error.iter().chain(&compiled.warnings);
        assert!(
            remarks.any(|remark| remark.line == 2 && remark.why().contains(&format!("“{word}”"))),
            "{list}: {:?} {:?}",
            compiled.error,
            compiled.warnings
        );
    }
}

#[test]
fn what_an_editor_adds_makes_no_difference() {
    let marked = |marker: &dyn Fn(usize) -> String| {
        String::from_iter(
            (1..)
                .zip(CLEAN.lines())
                .map(|(number, line)| format!("{}{line}\n", marker(number))),
        )
    };
    let mut scripts = Vec::from_iter(
        ["- ", "* ", "• ", "> ", "> - ", "①"].map(|bullet| marked(&|_| bullet.into())),
    );
    scripts.extend(
        [". ", ") ", "、", ": ", "."].map(|end| marked(&|number| format!("{number}{end}"))),
    );
    scripts.extend(
        ["=>", "—>", "-&gt;", "⟶", "->>", "➡️", "－＞", "-》"]
            .map(|arrow| CLEAN.replace("->", arrow)),
    );
    scripts.extend([
        CLEAN.replace('é', "e\u{301}").replacen('ë', "e\u{308}", 1),
        CLEAN
            .replace(" x", " \u{200b}x")
            .replace("prepare", "pre\u{ad}pare"),
        CLEAN
            .replace("x\n", "x.\n")
            .replace("3\n", "3.\n")
            .replace("B\n", "B。\n")
            .replace("all\n", "all;\n"),
        CLEAN.replace("title: ", "title：").replace("Zoë ", "Zoë: "),
        format!("// two of three\n{CLEAN}"),
    ]);
    for script in scripts {
        assert_eq!(
            Scenario::parse(&script),
            Ok(Scenario::parse(CLEAN).unwrap()),
            "{script}"
        );
    }
}

#[test]
fn an_unknown_rule_lists_the_nearest_first() {
    for (typed, nearest) in [("promise", "stale-promise"), ("amnesa", "amnesia")] {
        let error = problem(&format!("acceptors A\nbreak {typed}"));
        assert!(
            error.contains(&format!("these: {nearest}, ")) && error.contains("any-vote"),
            "{error}"
        );
    }
}
