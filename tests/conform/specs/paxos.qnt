// Single-decree Paxos in Quint's own idiom: an instance, sum types, a record as ballot, and a list of messages.
module paxos {
  const ACCEPTORS: Set[str]
  // With this, a proposer ignores the votes that promises report.
  const OWN_VALUE: bool

  type Ballot = { round: int, node: str }
  type Option[a] = Some(a) | None
  type Message =
    | Prepare({ bal: Ballot })
    | Promise({ acc: str, bal: Ballot, mbal: Option[Ballot], mval: Option[str] })
    | Accept({ bal: Ballot, value: str })
    | Accepted({ acc: str, bal: Ballot, value: str })

  var maxBal: str -> Option[Ballot]
  var maxVBal: str -> Option[Ballot]
  var maxVal: str -> Option[str]
  var msgs: List[Message]

  pure def rank(b: Option[Ballot]): int =
    match b { | None => -1 | Some(x) => 2 * x.round + (if (x.node == "P") 0 else 1) }

  val sent = msgs.indices().map(i => msgs[i])

  action send(m: Message): bool = all { not(sent.contains(m)), msgs' = msgs.append(m) }
  action keep = all { maxBal' = maxBal, maxVBal' = maxVBal, maxVal' = maxVal }

  action init = all {
    maxBal' = ACCEPTORS.mapBy(_ => None),
    maxVBal' = ACCEPTORS.mapBy(_ => None),
    maxVal' = ACCEPTORS.mapBy(_ => None),
    msgs' = [],
  }

  action promise(a: str, b: Ballot): bool = all {
    sent.contains(Prepare({ bal: b })),
    rank(Some(b)) > rank(maxBal.get(a)),
    send(Promise({ acc: a, bal: b, mbal: maxVBal.get(a), mval: maxVal.get(a) })),
    maxBal' = maxBal.set(a, Some(b)), maxVBal' = maxVBal, maxVal' = maxVal,
  }

  def promises(b) =
    sent.fold(Set(), (found, m) => match m { | Promise(p) => if (p.bal == b) found.union(Set(p)) else found | _ => found })

  action propose(b: Ballot): bool = {
    val none = { acc: "", bal: b, mbal: None, mval: None }
    val highest = promises(b).fold(none, (best, p) => if (rank(p.mbal) > rank(best.mbal)) p else best)
    val value = match highest.mval { | Some(v) => if (OWN_VALUE) b.node else v | None => b.node }
    all {
      2 * promises(b).size() > ACCEPTORS.size(),
      sent.forall(m => match m { | Accept(x) => x.bal != b | _ => true }),
      send(Accept({ bal: b, value: value })),
      keep,
    }
  }

  action vote(a: str, b: Ballot, v: str): bool = all {
    sent.contains(Accept({ bal: b, value: v })),
    rank(Some(b)) >= rank(maxBal.get(a)),
    send(Accepted({ acc: a, bal: b, value: v })),
    maxBal' = maxBal.set(a, Some(b)), maxVBal' = maxVBal.set(a, Some(b)), maxVal' = maxVal.set(a, Some(v)),
  }

  action step = {
    nondet a = ACCEPTORS.oneOf()
    nondet b = tuples(Set(1), Set("P", "Q")).map(t => { round: t._1, node: t._2 }).oneOf()
    nondet v = Set("P", "Q").oneOf()
    any { all { send(Prepare({ bal: b })), keep }, promise(a, b), propose(b), vote(a, b, v), all { keep, msgs' = msgs } }
  }

  def isChosen(v: str): bool = tuples(Set(1), Set("P", "Q")).exists(t =>
    2 * ACCEPTORS.filter(a => sent.contains(Accepted({ acc: a, bal: { round: t._1, node: t._2 }, value: v }))).size() > ACCEPTORS.size())

  val agreement = not(isChosen("P") and isChosen("Q"))
}

module correct {
  import paxos(ACCEPTORS = Set("A", "B", "C"), OWN_VALUE = false).*
}

module broken {
  import paxos(ACCEPTORS = Set("A", "B", "C"), OWN_VALUE = true).*
}
