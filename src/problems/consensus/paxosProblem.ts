import { distinctItems, maxOverItems, namesOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { createProblemScenarioHeader, listObservedSteps } from '../observedRun.ts'
import { createKnownMistakeExplainer, createNumberInput, type ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { ACCEPTOR_COUNT } from '../quantity.ts'
import { drawNodeStateTable } from '../stateTable.ts'
import { adaptExampleProtocol } from './adaptExample.ts'
import { generatePaxosGiven, type PaxosAcceptor, type PaxosGiven, readPaxosGiven } from './paxosGiven.ts'

const PROPOSER = 'Proposer'
const NO_VALUE = 'no value'
const HINT =
  'With promises from a majority, the proposer sends the value of the highest accepted ballot in them, or else its own value.'
const RULES = `An acceptor promises only a ballot that is higher than its last promise. The proposer uses every promise that it receives. No other proposer acts in the meantime. ${HINT}`

interface ProposerState {
  readonly ballot: number
  readonly promises: readonly string[]
  readonly highest: readonly [ballot: number, value: string] | null
}

const formatAcceptor = ({ name, promised, acceptedBallot, acceptedValue }: PaxosAcceptor) =>
  `${name}: promised ${promised || 'none'}, accepted ${acceptedValue === null ? 'none' : `${acceptedBallot} ${acceptedValue}`}`

/** Asks which value a Paxos proposer must send in phase 2. */
export const paxosValueProblem: ProblemDefinition<PaxosGiven> = {
  fields: {
    acceptors: { label: 'Acceptors: promised ballot, accepted ballot and value', lines: 5, width: 360 },
    ballot: { label: 'New ballot', width: 100 },
    value: { label: 'Proposer’s own value', width: 150 },
    reached: { label: 'Acceptors that receive prepare (empty: all)', width: 280, refersTo: 'acceptors' },
    late: { label: 'Late accept message, as “3 red” (optional)', width: 280 },
  },
  parse: readPaxosGiven,
  format: ({ acceptors, ballot, ownValue, reached, late }) => ({
    acceptors: acceptors.map(formatAcceptor).join('\n'),
    ballot,
    value: ownValue,
    reached: reached.join(', '),
    late: late ? `${late.ballot} ${late.value}` : '',
  }),
  generate: generatePaxosGiven,
  solve,
}

/** Runs one ballot of the Paxos example, with one proposer and the given acceptors. */
function simulateBallot({ acceptors, ballot, ownValue, reached, late }: PaxosGiven) {
  const lateCommand = `commands: {
    'send late accept': { nodes: ['${PROPOSER}'], run(state, ctx) {
      for (const node of ACCEPTORS) ctx.send(node, ${JSON.stringify({ type: 'accept', ...late })})
    } },
   `
  const names = namesOfItems(acceptors)
  const constants = {
    // The example's proposer continues with the first majority, but then the answer would depend on the network.
    EXPECTED_PROMISES: acceptors.filter(({ name, promised }) => reached.includes(name) && promised < ballot).length,
    BALLOT: ballot,
    OWN_VALUE: { [PROPOSER]: ownValue },
    STATES: Object.fromEntries(acceptors.map(({ name, ...state }) => [name, state])),
    ACCEPTORS: names,
  }
  const source = adaptExampleProtocol('paxos.js', constants, [
    ['two proposers and three acceptors choose one value', 'a new proposer finds acceptors with earlier ballots'],
    [/ {2}onStart[\s\S]*?(?= {2}onMessage)/, ''],
    [/\/\/ P1 uses.*\n.*/, 'const ballot = BALLOT'],
    [/'P1', |p1, |p1\.chosen, |(?<=\[), /g, ''],
    [/P2/g, PROPOSER],
    [/\{ promised: 0.*/, 'STATES[id]'],
    ['(!isMajority(replies))', '(!isMajority(replies) || replies.length < EXPECTED_PROMISES)'],
    ['has one reply, which is not a majority', 'waits for more replies'],
    ['of 3', `of ${names.length}`],
    ...(late ? [['commands: {', lateCommand] as const] : []),
  ])
  const document = {
    ...createProblemScenarioHeader('custom', 'The value of a Paxos proposal'),
    config: { source },
    actions: [
      ...(late ? [{ do: 'command', node: PROPOSER, name: 'send late accept' }] : []),
      ...(reached.length < names.length ? [{ do: 'partition', groups: [[PROPOSER, ...reached]] }] : []),
      { do: 'command', node: PROPOSER, name: 'propose' },
    ],
  }
  const steps = listObservedSteps(getLoadedProtocol('custom'), document, (world) => ({
    ...(structuredClone(world.state(PROPOSER)) as ProposerState),
    accepted: names.map((name) => ({ ...(world.state(name) as PaxosAcceptor), name })),
  }))
  const last = steps.at(-1) as (typeof steps)[number]
  const { promises, highest } = last
  const value = last.accepted.find(
    ({ acceptedBallot }, i) => acceptedBallot === ballot && promises.includes(names[i] as string),
  )?.acceptedValue
  const { at } = (promises.length > 0 && steps.find((step) => step.promises.length === promises.length)) || last
  const beforePrepare = steps.findLast((step) => step.ballot === 0) ?? last
  return { document, beforePrepare, promises, highestBallot: highest?.[0] ?? 0, value: value ?? null, at }
}

function solve(given: PaxosGiven): SolvedProblem {
  const { ballot, ownValue, reached, late } = given
  const { document, beforePrepare, promises, highestBallot, value, at } = simulateBallot(given)
  const acceptors = beforePrepare.accepted
  const lateAcceptors = acceptors.filter(({ promised }) => promised === late?.ballot)
  const lateMessage = `accept(${late?.ballot}, ${late?.value})`
  const latePart = {
    label: `Acceptors that accept the late ${lateMessage}`,
    input: createNumberInput(ACCEPTOR_COUNT),
    expected: lateAcceptors.length,
    explanation: `An acceptor accepts unless it has promised a higher ballot, so ${joinItemsWithAnd(namesOfItems(lateAcceptors)) || 'no acceptor'} can accept ${late?.value}.`,
    at: beforePrepare.at,
  }
  const promisers = acceptors.filter(({ name }) => promises.includes(name))
  const reporters = promisers.filter(({ acceptedBallot }) => highestBallot > 0 && acceptedBallot === highestBallot)
  const reason =
    value === null
      ? `The proposer sends no value, because it needs promises from a majority of the ${acceptors.length} acceptors and has only ${promises.length}.`
      : highestBallot > 0
        ? `The proposer must send ${value}, the value of the highest reported ballot, because that value may already be chosen.`
        : `No promise reports an accepted value, so the proposer is free to send its own value ${value}.`
  // The choices come from the given values, so that they do not reveal the effect of the late message.
  const givenValues = given.acceptors.flatMap(({ acceptedValue }) => acceptedValue ?? [])
  const values = distinctItems([ownValue, late?.value ?? ownValue, ...givenValues]).sort()
  const unreported = 'The proposer cannot learn your answer, because no acceptor reports it in a promise.'
  const parts: ProblemPart[] = [
    ...(late ? [latePart] : []),
    {
      label: 'Promises that the proposer receives',
      input: createNumberInput({ units: ['promise', 'acceptor', 'node', 'server'] }),
      expected: promises.length,
      explanation: `An acceptor must receive prepare(${ballot}) and have promised only ballots below ${ballot}. This is true of ${joinItemsWithAnd(promises) || 'no acceptor'}.`,
      diagnose: createKnownMistakeExplainer([
        [reached.length, `An acceptor that has already promised ballot ${ballot} or higher sends no promise.`],
        [
          acceptors.filter(({ promised }) => promised < ballot).length,
          'Not every acceptor receives the prepare message.',
        ],
      ]),
      at,
    },
    {
      label: 'Highest accepted ballot in the promises (0 if none)',
      input: {
        kind: 'number',
        names: ['ballot', 'proposal', 'round', 'b', 'n'],
        canBeNone: true,
        hasDecimals: !Number.isInteger(highestBallot),
      },
      expected: highestBallot,
      explanation: `Each promise reports the acceptor’s last accepted ballot and value. ${highestBallot > 0 ? `The highest is ballot ${highestBallot}, from ${joinItemsWithAnd(namesOfItems(reporters))}.` : 'Here no promise has any to report.'}`,
      diagnose: createKnownMistakeExplainer([
        [maxOverItems(acceptors, ({ acceptedBallot }) => acceptedBallot), unreported],
        ...promisers.map(
          ({ promised }) => [promised, 'Compare the accepted ballots, not the promised ballots.'] as const,
        ),
      ]),
      at,
    },
    {
      label: 'Value in the accept messages',
      input: { kind: 'choice', options: [...values, NO_VALUE] },
      expected: value ?? NO_VALUE,
      explanation: reason,
      diagnose(wrong) {
        if (value === null) return 'A majority means more than half of all acceptors, including the silent acceptors.'
        if (wrong === NO_VALUE) return 'Promises from a majority are enough. The other acceptors need not reply.'
        if (promisers.some(({ acceptedValue }) => acceptedValue === wrong))
          return 'The highest accepted ballot decides, not the number of acceptors with a value.'
        return wrong === ownValue ? 'A proposer may send its own value only if no promise reports a value.' : unreported
      },
      at,
    },
  ]
  const description = `${given.acceptors.map(formatAcceptor).join('. ')}. The prepare message reaches ${joinItemsWithAnd(reached)}.`
  const situation = `${late ? `A late ${lateMessage} reaches all acceptors. Then a` : 'A'} proposer with the value ${ownValue} sends prepare(${ballot}).`
  return {
    headline: `${situation} Which value must it send in phase 2?`,
    rules: RULES,
    hints: [HINT],
    prompt: `${situation} Each acceptor has a promised ballot, and an accepted ballot with its value. ${description} ${RULES} How many promises does the proposer receive? What is the highest accepted ballot in them? Which value does it send in its accept messages?`,
    given,
    answer: { promises: promises.length, highestBallot, value },
    scenario: {
      ...document,
      beats: [
        ...(late
          ? [
              {
                at: latePart.at,
                label: 'Late accept',
                claim: latePart.explanation,
                check: acceptors.map(({ name, acceptedValue }) => ({
                  path: `nodes.${name}.acceptedValue`,
                  equals: acceptedValue,
                })),
              },
            ]
          : []),
        {
          at,
          label: formatCount(promises.length, 'promise'),
          claim: reason,
          check: [{ path: `nodes.${PROPOSER}.promises`, equals: promises }],
        },
      ],
    },
    partsTitle: `Ballot ${ballot}`,
    parts,
    draw: (submitted) =>
      drawNodeStateTable({
        headings: ['Promised', 'Accepted', 'Value'],
        cellWidth: 84,
        rows: (submitted ? acceptors : given.acceptors).map((acceptor) => {
          const { name, promised, acceptedBallot, acceptedValue } = acceptor
          const isMarked = submitted && reporters.includes(acceptor)
          const isAbsent = !reached.includes(name)
          const reply = promises.includes(name) ? `promises ${ballot}` : `refuses: ${promised} ≥ ${ballot}`
          return {
            name,
            cells: [
              { text: promised || '–' },
              { text: acceptedBallot || '–', isMarked },
              { text: acceptedValue ?? '–', isMarked },
            ],
            isAbsent,
            note: isAbsent ? 'not reached' : submitted ? reply : `gets prepare(${ballot})`,
            tone: isAbsent ? 'muted' : submitted && promises.includes(name) ? 'new' : 'ink',
          }
        }),
        captions: submitted
          ? [
              `With ${promises.length} of ${acceptors.length} promises, the proposer sends ${value === null ? NO_VALUE : `accept(${ballot}, ${value})`}.`,
            ]
          : [],
        description: submitted ? `${description} ${reason}` : description,
      }),
  }
}
