//! Generates random user actions for the web page. An action may name a process or a message that is gone, as a fast
//! second click can.

use paxos_scenario::goals::GOALS;
use paxos_scenario::scenario::{BUILT_IN, Place};
use paxos_sim::base::{Amnesia, ProcessId};
use paxos_sim::protocol::{Change, LeaseTerms, Mutation, ProtocolName, multi};
use paxos_sim::simulation::{Command, Link, MessageId, Millis, Roles, Selector};
use paxos_ui::state::{
    Action, ChallengeAction, ClusterAction, CompareAction, DeliveryAction, Dialog, DialogAction,
    HistoryAction, LessonAction, OpenAction, Screen, ScreenAction, StageItem, TeachAction,
    TimeAction, Tool, ViewAction, shown_branch,
};
use paxos_view::view::acts::HeldBack;

use crate::dice::Dice;
use crate::user::User;

pub fn pick<T>(dice: &mut Dice, options: impl IntoIterator<Item = T>) -> T {
    let mut options = Vec::from_iter(options);
    options.swap_remove(dice.below(options.len() as u64) as usize)
}

/// Returns a random action. Without `edits`, the action does not change the run, so the run's captions and quiz
/// questions still apply.
pub fn any(dice: &mut Dice, user: &User, edits: bool) -> Action {
    match dice.below(if edits { 20 } else { 10 }) {
        0..=2 => Action::Time(time(dice, user)),
        3..=6 => Action::Lesson(lesson(dice)),
        7 => Action::Teach(teach(dice)),
        8 => Action::View(view(dice, user)),
        9 => navigation(dice, user),
        10..=13 => Action::Cluster(ClusterAction::Do(command(dice, user))),
        14..=16 => Action::Cluster(edit(dice, user)),
        17 => Action::Delivery(manual_delivery(dice, user)),
        _ => Action::History(history(dice, user)),
    }
}

/// Returns a random process id, which may be one past the last process.
fn process(dice: &mut Dice, user: &User) -> ProcessId {
    let count = user.run().scenario().setup.processes.len();
    ProcessId(dice.below(count as u64 + 1) as u16)
}

/// Returns the id of a message in flight, or the id 0, whose message may be long gone.
fn message(dice: &mut Dice, user: &User) -> MessageId {
    let run = user.run();
    let ids = run.cluster().under_way().map(|envelope| envelope.id);
    pick(dice, ids.chain([MessageId(0)]))
}

fn time(dice: &mut Dice, user: &User) -> TimeAction {
    use TimeAction::*;
    let at = Millis(dice.below(user.time() + 300));
    let (event, speed) = (dice.below(60) as usize, pick(dice, [0.5, 1.0, 10.0]));
    pick(
        dice,
        [
            Play,
            Play,
            PlayThrough,
            Pause,
            Step,
            Step,
            StepBack,
            Restart,
            SetSpeed(speed),
            Seek(at),
            SeekEvent(event),
            RunTo(at),
        ],
    )
}

fn lesson(dice: &mut Dice) -> LessonAction {
    use LessonAction::*;
    let note = dice.below(9) as usize;
    pick(
        dice,
        [Next, Next, Next, Next, Next, Back, Begin, GoTo(note)],
    )
}

fn teach(dice: &mut Dice) -> TeachAction {
    use TeachAction::*;
    let (on, answer) = (dice.below(2) == 0, dice.below(4) as usize);
    pick(
        dice,
        [
            SetQuiz(on),
            Present(on),
            Answer(Some(answer)),
            Blank,
            ShowChoice,
        ],
    )
}

fn view(dice: &mut Dice, user: &User) -> ViewAction {
    use ViewAction::*;
    let (one, other) = (process(dice, user), process(dice, user));
    let items = [
        StageItem::Process(one),
        StageItem::Link(one, other),
        StageItem::Message(message(dice, user)),
    ];
    let item = pick(dice, items);
    let (text, tool) = (
        pick(dice, ["", "set x 1", "cats"]),
        pick(dice, [Tool::Drag, Tool::Crash, Tool::Drop, Tool::Partition]),
    );
    pick(
        dice,
        [
            Select(Some(item)),
            Select(None),
            SeeAs(Some(one)),
            Draft(one, text.into()),
            SetTool(tool),
        ],
    )
}

fn navigation(dice: &mut Dice, user: &User) -> Action {
    let session = user.page.session.borrow();
    match dice.below(18) {
        17 => Action::Cluster(ClusterAction::FindFailure),
        16 => Action::Cluster(ClusterAction::PlayFuture(
            pick(dice, ["Hello", "World", "cake"]).into(),
        )),
        14 => Action::Open(OpenAction::Starter(pick(
            dice,
            paxos_view::view::registry::SANDBOXES,
        ))),
        15 => Action::Cluster(ClusterAction::SetChaos(dice.below(2) == 0)),
        12 => Action::Open(pick(
            dice,
            [
                OpenAction::Sandbox,
                OpenAction::Blank,
                OpenAction::Servers,
                OpenAction::Script(paxos_scenario::scenario::text::EXAMPLE.into()),
                OpenAction::Script(include_str!("../../../../tests/text_scripts/gap.paxos").into()),
            ],
        )),
        13 => Action::Compare(CompareAction::Automatic),
        0 => Action::Open(OpenAction::Next(pick(dice, BUILT_IN).0)),
        1 => Action::Open(OpenAction::Link(session.run().to_link())),
        2 => Action::Challenge(ChallengeAction::Start(Some(pick(dice, &GOALS)))),
        3 => Action::Compare(CompareAction::Rule(pick(dice, Mutation::ALL).into())),
        4 => Action::Compare(CompareAction::Branches(
            [session.run(), pick(dice, session.runs())].map(shown_branch),
        )),
        5 => Action::Compare(CompareAction::Swap),
        6 => Action::Compare(CompareAction::Keep(dice.below(2) as usize)),
        7 => Action::Compare(CompareAction::Close),
        8 => Action::Dialog(DialogAction::Open(Dialog::Share)),
        9 => Action::Dialog(DialogAction::Close(Dialog::Share)),
        _ => Action::Screen(ScreenAction::Enter(pick(
            dice,
            [Screen::Front, Screen::Lesson, Screen::Build],
        ))),
    }
}

fn command(dice: &mut Dice, user: &User) -> Command {
    use Command::{
        Cancel, Crash, Cut, Delay, Deliver, Drop, Duplicate, Heal, Hold, Partition, Propose,
        Release, Restart, Timeout,
    };
    let (process, other) = (process(dice, user), process(dice, user));
    let message = Selector::Id(message(dice, user));
    let run = user.run();
    match dice.below(20) {
        18 => Command::Clock {
            process,
            speed: pick(dice, [0, 25, 100]),
        },
        19 => Command::Reconfigure {
            process: None,
            change: Change {
                add: pick(dice, [vec![], vec![other]]),
                remove: vec![process],
            },
        },
        0 => Crash {
            process,
            amnesia: pick(dice, [Amnesia::NONE, Amnesia::ALL]),
        },
        1 => Restart { process },
        2 => Timeout { process },
        3 => Cut {
            link: Link::both_ways(process, other),
        },
        4 => Heal { link: None },
        5 => {
            let (left, right) = run
                .cluster()
                .processes()
                .map(|(id, _)| id)
                .partition(|_| dice.below(2) == 0);
            Partition {
                groups: vec![left, right],
            }
        }
        6 => Drop { message },
        7 => Duplicate { message },
        8 => Deliver { message },
        9 => Delay { message, by: 100 },
        10 => Hold {
            message: pick(dice, [None, Some(message)]),
        },
        11 => Release { message: None },
        12 | 13 => Cancel {
            entry: pick(
                dice,
                run.cluster()
                    .planned()
                    .map(|(_, entry, _)| entry)
                    .chain([None]),
            ),
        },
        _ => Propose {
            process,
            value: pick(dice, ["set x 1", "get x", "add x 1"]).into(),
        },
    }
}

fn edit(dice: &mut Dice, user: &User) -> ClusterAction {
    use ClusterAction::*;
    let id = process(dice, user);
    let protocol = user.run().scenario().setup.protocol;
    let server = Roles::PROPOSER.and(Roles::ACCEPTOR).and(Roles::LEARNER);
    let roles = pick(
        dice,
        [
            Roles::PROPOSER,
            Roles::ACCEPTOR,
            Roles::LEARNER,
            Roles::CLIENT,
            server,
        ],
    );
    let place = Place {
        x: dice.below(1000) as f64,
        y: dice.below(600) as f64,
    };
    match dice.below(16) {
        12 => Replace(id),
        14 => Experiment(pick(dice, paxos_ui::state::Experiment::ALL).0),
        15 => SetTiming(paxos_ui::state::Timing {
            heartbeat: pick(dice, [None, Some(Millis(100))]),
            timeout: Millis(pick(dice, [150, 600])),
            workload: pick(dice, [None, Some(Millis(200))]),
        }),
        13 if protocol == ProtocolName::MultiPaxos => {
            let mut extensions = user.run().scenario().setup.extensions;
            extensions.window = pick(dice, [None, Some(1), Some(4)]);
            let terms = |clock_error| {
                Some(LeaseTerms {
                    duration: 400,
                    clock_error,
                })
            };
            extensions.lease = pick(dice, [None, terms(40), terms(400)]);
            SetExtensions(extensions.into())
        }
        0 | 1 => Remove(id),
        2 => SetRoles(id, roles),
        3 => Rename(id, pick(dice, ["Zoe", "Max", "A", ""]).into()),
        4 | 5 if protocol == ProtocolName::Paxos => {
            SetMutation(pick(dice, Mutation::ALL).into(), true)
        }
        4 | 5 if protocol == ProtocolName::MultiPaxos => {
            SetMutation(pick(dice, multi::Mutation::ALL).into(), true)
        }
        6 => SetQuorums(dice.below(4) as u16, dice.below(4) as u16),
        7 => pick(dice, [Move(id, place), Tidy, ProposeDraft(id)]),
        _ => Add(roles, pick(dice, [None, Some(place)])),
    }
}

fn manual_delivery(dice: &mut Dice, user: &User) -> DeliveryAction {
    use DeliveryAction::*;
    let held = HeldBack {
        from: process(dice, user),
        kind: None,
        to: None,
    };
    pick(
        dice,
        [
            Manual,
            Manual,
            Timed,
            SetRound("3".into()),
            HoldOnly(Some(held)),
            HoldOnly(None),
        ],
    )
}

fn history(dice: &mut Dice, user: &User) -> HistoryAction {
    use HistoryAction::*;
    let session = user.page.session.borrow();
    let run = pick(dice, session.runs());
    // The page offers to replay an earlier run's commands only after a cluster edit, which keeps the protocol. So a run
    // of another protocol is never replayed here either.
    let is_similar = run.scenario().setup.protocol == session.run().scenario().setup.protocol;
    let replay = if is_similar { Replay(run.id()) } else { Redo };
    let branch = pick(dice, session.run().branches()).id();
    pick(
        dice,
        [
            Undo,
            Undo,
            Undo,
            Redo,
            ShowBranch(branch),
            DeleteBranch(branch),
            ShowRun(run.id()),
            replay,
        ],
    )
}
