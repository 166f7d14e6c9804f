import { findByName, inclusiveIntegerRange, maxOverItems, namesOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { formatNamedRows } from '../namedRows.ts'
import { createKnownMistakeExplainer, createNumberInput, type ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { LOG_INDEX } from '../quantity.ts'
import { drawNodeStateTable } from '../stateTable.ts'
import { countSharedEntries, generateRaftLogsGiven, type RaftLogsGiven, readRaftLogsGiven } from './raftGiven.ts'
import { simulateRaftElections } from './raftRun.ts'

const HINT =
  'A server votes unless its own log ends in a later term, or in the same term and is longer. A leader counts replicas only for entries of its own term.'
const RULES = `Each box is a log entry and shows its term. Indexes start at 1. Each election starts from these logs in a new term, and every running server answers. ${HINT}`

/** Asks which Raft servers can win the next election, and which entries are committed. */
export const raftElectionProblem: ProblemDefinition<RaftLogsGiven> = {
  fields: {
    logs: { label: 'Logs: the term of each entry', lines: 5, width: 300 },
    leader: { label: 'Leader (optional)', width: 130, refersTo: 'logs' },
    term: { label: 'Current term (optional)', width: 160, refersTo: 'logs' },
    down: { label: 'Servers that then crash (optional)', width: 230, refersTo: 'logs' },
  },
  help: 'Write each log as the terms of its entries, such as “S1: 1 1 2”. Name a leader to see which entries it can commit.',
  parse: readRaftLogsGiven,
  format: ({ logs, term, leader, down }) => ({
    logs: formatNamedRows(logs),
    leader: leader ?? '',
    term,
    down: down.join(', '),
  }),
  generate: generateRaftLogsGiven,
  solve,
}

function solve(given: RaftLogsGiven): SolvedProblem {
  const { logs, term, leader, down } = given
  const servers = Object.keys(logs)
  const logOf = (name: string) => logs[name] ?? []
  const isMajority = ({ length }: readonly string[]) => 2 * length > servers.length
  const run = simulateRaftElections(given)
  const elections = servers.flatMap((name) => findByName(run.elections, name) ?? [])
  const winners = namesOfItems(elections.filter(({ isWon }) => isWon))
  const [winnerLog = [], ...otherWinnerLogs] = winners.map(logOf)
  const sharedIndex = countSharedEntries(winnerLog, ...otherWinnerLogs)
  const commitIndex = run.commit.index
  /** Returns the highest index of a log whose entry is stored on a majority. */
  const lastOnMajority = (log: readonly number[]) =>
    log.findLastIndex((entry, i) => isMajority(servers.filter((name) => logOf(name)[i] === entry))) + 1

  const describeElection = ({ name, voters, isWon }: (typeof elections)[number]) =>
    `${name} ${isWon ? 'wins' : 'loses'} with ${voters.length} of ${servers.length} votes, from ${joinItemsWithAnd(voters)}.`
  const parts = elections.map((election): ProblemPart => {
    const { name, isWon, at } = election
    const log = logOf(name)
    const winsByLength = isMajority(namesOfItems(elections).filter((voter) => logOf(voter).length <= log.length))
    return {
      label: `Can ${name} win?`,
      input: { kind: 'choice', options: ['Yes', 'No'] },
      expected: isWon ? 'Yes' : 'No',
      working: `Last term ${log.at(-1) ?? 0}, last index ${log.length}`,
      explanation: `${describeElection(election)} A server refuses if its own log ends in a later term, or in the same term and is longer.`,
      diagnose() {
        if (winsByLength !== isWon) return 'Compare the terms of the last entries first. The length only breaks a tie.'
        return isWon
          ? 'A candidate does not need the most up-to-date log. A majority, with its own vote, is enough.'
          : undefined
      },
      at,
    }
  })
  const lastWon = run.elections.findLast(({ isWon }) => isWon)
  if (lastWon !== undefined)
    parts.push({
      label: 'Highest index up to which all possible winners agree',
      input: createNumberInput(LOG_INDEX),
      expected: sharedIndex,
      explanation: `Only ${joinItemsWithAnd(winners)} can win, and every winner has the same entries up to index ${sharedIndex}. The next leader can overwrite any later entry that it lacks.`,
      diagnose: createKnownMistakeExplainer([
        [
          maxOverItems(Object.values(logs), lastOnMajority),
          'That entry is on a majority, but a server without it can still win.',
        ],
      ]),
      at: lastWon.at,
    })
  const commitReason =
    commitIndex > 0
      ? `${leader} commits up to index ${commitIndex}, its last entry of term ${term} that is stored on a majority. This also commits all earlier entries.`
      : `${leader} commits nothing new, because no entry of term ${term} is stored on a majority. Entries that earlier leaders committed stay committed.`
  if (leader !== null)
    parts.push({
      label: `Highest index that ${leader} can commit in term ${term} (0 if none)`,
      input: { ...createNumberInput(LOG_INDEX), canBeNone: true },
      expected: commitIndex,
      explanation: commitReason,
      diagnose: createKnownMistakeExplainer([
        [
          lastOnMajority(logOf(leader)),
          'That entry is on a majority, but a leader counts replicas only for entries of its own term.',
        ],
        [logOf(leader).length, 'The leader has that entry, but a majority does not.'],
      ]),
      at: run.commit.at,
    })

  const situation = [
    leader !== null && `${leader} is the leader of term ${term}.`,
    down.length > 0 && `${joinItemsWithAnd(down)} will be down in the next election.`,
  ].filter(Boolean)
  const description = servers
    .map((name) => `The log of ${name} has the terms ${logOf(name).join(', ') || '(none)'}.`)
    .join(' ')
  const headline = [...situation, 'Which servers can win the next election, and which entries are committed?'].join(' ')
  const commitCheck = [{ path: `servers.${leader}.commitIndex`, equals: commitIndex }]
  return {
    headline,
    rules: RULES,
    hints: [HINT],
    prompt: `${description} ${RULES} ${headline}`,
    given,
    answer: { winners, sharedIndex, commitIndex },
    scenario: {
      ...run.document,
      beats: [
        ...(leader === null
          ? []
          : [{ at: run.commit.at, label: `Term ${term}`, claim: commitReason, check: commitCheck }]),
        ...run.elections.map((election) => ({
          at: election.at,
          label: `Election of ${election.name}`,
          claim: describeElection(election),
          check: [{ path: `servers.${election.name}.role`, equals: election.isWon ? 'leader' : 'candidate' }],
        })),
      ],
    },
    partsTitle: 'Elections and commitment',
    parts,
    draw: (submitted) =>
      drawNodeStateTable({
        headings: inclusiveIntegerRange(
          1,
          maxOverItems(Object.values(logs), ({ length }) => length),
        ),
        cellWidth: 32,
        rows: servers.map((name) => {
          const index = elections.findIndex((election) => election.name === name)
          const election = elections[index]
          const marked = submitted ? Math.min(sharedIndex, countSharedEntries(winnerLog, logOf(name))) : 0
          const result =
            submitted &&
            election &&
            `${election.isWon ? 'wins' : 'loses'}: ${formatCount(election.voters.length, 'vote')}`
          return {
            name,
            cells: logOf(name).map((text, i) => ({ text, isMarked: i < marked })),
            isAbsent: election === undefined,
            note: result || (election === undefined ? 'down' : name === leader ? 'leader' : ''),
            tone: result && submitted[index] !== parts[index]?.expected ? 'wrong' : 'ink',
          }
        }),
        captions: submitted && sharedIndex > 0 ? ['Every possible winner has the entries with a thick border.'] : [],
        description: [description, ...(submitted ? elections.map(describeElection) : [])].join(' '),
      }),
  }
}
