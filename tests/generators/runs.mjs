// The runs that the sites show. Each ends differently if a line is lost or its comment is executed.

export const FIRST = {
  title: 'Not chosen, but seen',
  chosen: 'X',
  script: `title: Not chosen, but seen
servers S1 S2 S3 S4 S5
S1 proposes X in round 3
S1 prepare -> S1 S2 S3
S1 accept -> S3
note: Only S3 has voted, so nothing is chosen yet.
S5 proposes Y in round 4
S5 prepare -> S3 S4 S5
S5 accept -> S3 S4 S5
expect chosen X`,
};

export const SECOND = {
  title: 'A <b>late</b> & "quoted" value',
  chosen: 'y',
  script: `title: A <b>late</b> & "quoted" value
acceptors A B C
P proposes x
P prepare -> A B
note: P stops here -- before any vote.

# P accept -> A B
Q proposes y
Q prepare -> B C
Q accept -> B C`,
};

/** The built-in scenario of a fence that holds only `late-proposer`. */
export const BUILT_IN = { id: 'late-proposer' };

/** Replaces `%first%` and `%second%` in a source file with the scripts, indented alike, or escaped in a notebook. */
export const fillIn = (text, file) =>
  text.replace(/( *)%(first|second)%/g, (_, indent, which) => {
    const { script } = which === 'first' ? FIRST : SECOND;
    return file.endsWith('.ipynb') ? JSON.stringify(script).slice(1, -1) : script.replace(/^(?=.)/gm, indent);
  });
