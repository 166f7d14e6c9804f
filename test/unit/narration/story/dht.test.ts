import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  applyRandomFaults,
  changeLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = readdirSync('public/scenarios')
  .filter((file) => /^(chord|overlays)-/.test(file))
  .map((file) => file.replace('.json', ''))

function continueLesson(name, [first, ...rest], config?) {
  const at_step = changeLesson(name, { config }).run.recording.length
  return changeLesson(name, { config, actions: [{ ...first, at_step }, ...rest] })
}

test('a crash of the only successor breaks the ring and the join', () => {
  const changed = changeLesson('chord-join-50', { actions: [{ do: 'crash', node: 58, at_step: 7 }] })
  expect(changed.conclusion).toBe(
    'Keys 46, 48, 53 and 55 have no live replica and cannot be read, because node 58 crashed. Node 50 has not finished joining. The ring is broken: nodes 44 and 50 have no live successor.',
  )
  expect(['ring', 'join:50', 'unavailableKeys'].map(changed.reading)).toEqual(['Broken', 'Still joining', '4'])
  expect(changed.suggestion.label).toBe('Recover node 58')
})

test('a node that the user adds joins through stabilization and takes over a key', () => {
  const { conclusion } = continueLesson('chord-join-50', [
    { do: 'join', node: 26, via: 4 },
    { do: 'stabilize', node: 26, at_step: 22 },
    { do: 'stabilize', node: 20, at_step: 27 },
  ])
  expect(conclusion).toMatch(
    /^Node 26 has joined, and key 24 moved from node 32 to node 26, because nodes 26 and 20 ran stabilize\(\)\.$/,
  )
})

test('a successor list repairs the ring, but does not save the keys', () => {
  const repair = [44, 35, 32, 20, 15, 8, 4, 58].map((node) => ({ do: 'stabilize', node }))
  const actions = [{ do: 'crash', node: 50 }, { do: 'checkPredecessor', node: 58 }, ...repair]
  const { conclusion, answer } = continueLesson('chord-join-50', actions, { successors: 2 })
  expect(conclusion).toMatch(/^Keys 46 and 48 have no live replica and cannot be read, because node 50 crashed\.$/)
  expect(answer('ring')).toMatch(/^The ring is repaired.* Keys 46 and 48 have no live replica/)
})

test('a lookup through a crashed finger gets no answer', () => {
  const { conclusion } = changeLesson('chord-lookup-54', { actions: [{ do: 'crash', node: 42, at_step: 0 }] })
  expect(conclusion).toMatch(
    /^The lookup of key 54 gets no answer, because node 42 crashed.* node 8 did not reach node 42.* not retry/,
  )
})

test.each([0, 1])('the outcome is about the user’s lookup at step %i, although the lesson’s ends later', (at_step) => {
  const changed = changeLesson('chord-lookup-37', { actions: [{ do: 'lookup', key: 19, from: 4, at_step }] })
  expect(changed.conclusion).toMatch(
    /^The lookup of key 19 reaches node 20 in 3 hops\. Its path leads from node 4 to nodes 8, 15 and 20\.$/,
  )
  expect(changed.reading('hops')).toBe('3')
  expect(changed.suggestion.question).toContain('key 19')
})

test('a lookup never starts at a crashed node', () => {
  const { kind } = changeLesson('chord-lookup-54', { actions: [{ do: 'crash', node: 8, at_step: 0 }] })
  expect(kind).toBe('requestSkipped')
})

test.each([
  [
    'stabilize.adopt',
    'Keys 46 and 48 cannot be read, because of the disabled line “succ = x”. Node 50 has not finished joining.',
  ],
  ['stabilize.notify', 'Node 50 has not finished joining, because of the disabled line “succ.notify(n)”.'],
  ['notify.transfer', 'Keys 46 and 48 cannot be read, because of the disabled line “transfer to n′ the keys it owns”.'],
])('the disabled line %s is named as the cause', { tags: ['slow'] }, (line, cause) => {
  const { conclusion } = changeLesson('chord-join-50', { edit: (old) => ({ ...old, without: [line] }) })
  expect(conclusion).toContain(cause)
})

test('with periodic maintenance, the run goes on until the ring is repaired', () => {
  const config = { successors: 2, maintenance: { stabilize_ms: 1000, checkPredecessor_ms: 1000 } }
  expect(continueLesson('chord-lookup-37', [{ do: 'crash', node: 20 }], config).kind).toBe('ringRepaired')
})

test('the second Kademlia replica answers a read', () => {
  const changed = changeLesson('overlays-kademlia-lookup', { actions: [{ do: 'crash', node: 21, at_step: 13 }] })
  expect(changed.answer('request')).toMatch(
    /^The value survives: the read of key 20 returns V20 from the replica on node 23 in 2 hops\. Its path leads from node 60 to nodes 29 and 23\.$/,
  )
  expect(changed.conclusion).toMatch(/^Key 20 has 1 live replica instead of 2/)
})

test.each(LESSONS)('%s has a flawless explanation', { tags: ['slow'] }, (name) => {
  expect(findFlawsOfExplanation(changeLesson(name, { config: {} }))).toEqual([])
})

/** For each kind of conclusion, a fact of the run's result that must be true. */
const FACTS_BY_KIND = {
  ringBroken: ({ properties }) => properties.OneLiveSuccessor !== 'holds',
  ringSplit: ({ properties }) => properties.AtMostOneRing === 'violated',
  nodeSkipped: ({ properties }) => properties.SuccessorsCorrect === 'violated',
  predecessorWrong: ({ properties }) => properties.PredecessorsCorrect === 'violated',
  ringRepaired: ({ properties }) => properties.SuccessorsCorrect === 'holds',
  ringCorrect: ({ properties }) => properties.SuccessorsCorrect === 'holds',
  requestFailed: ({ operations }) => operations.some(({ owner }) => owner === null),
  requestAnswered: ({ operations }) => operations.some(({ owner }) => owner !== null),
  wrongOwner: ({ operations }) => operations.some(({ owner, ok }) => owner !== null && !ok),
  valueMissing: ({ operations }) => operations.some((one) => one.do === 'get' && one.value === null),
}

test('the conclusion of a random change agrees with the result', { tags: ['slow'] }, async () => {
  const lessons = fc.constantFrom(...LESSONS.filter((name) => !/nodes|half|new|challenge/.test(name)))
  const settings = fc.constantFrom(undefined, { mode: 'iterative' }, { successors: 3, replicas: 2 })
  await fc.assert(
    fc.property(lessons, settings, randomFaults, (name, config, faults) => {
      const changed = applyRandomFaults(name, faults, name.startsWith('chord') ? { config } : {})
      const { kind, conclusion, result } = changed
      expect(findFlawsOfExplanation(changed)).toEqual([])
      expect(findUnsupportedClaims(changed)).toEqual([])
      expect(FACTS_BY_KIND[kind]?.(result) ?? true, conclusion).toBe(true)
    }),
    { numRuns: 60, seed: 104 },
  )
})

test.each([
  ['overlays-can-lookup', 21, 3, /returns node 21, which no longer owns the key, because node 21 crashed/],
  ['overlays-pastry-lookup', 29, 2, /^Routing tables are outdated at 10 nodes, because node 29 crashed\.$/],
  ['overlays-kademlia-lookup', 21, 2, /write of key 20 reaches node 23, because node 21 crashed/],
])('in %s, a crash of node %i after its part is not blamed on the routing', (name, node, keyStep, expected) => {
  const at_step = changeLesson(name).keySteps[keyStep].step
  expect(changeLesson(name, { actions: [{ do: 'crash', node, at_step }] }).conclusion).toMatch(expected)
})

test('a joining node with an outdated successor must stabilize before its predecessor can find it', () => {
  const { conclusion } = changeLesson('chord-join-50', { actions: [{ do: 'join', node: 47, via: 58, at_step: 9 }] })
  expect(conclusion).toMatch(/^Node 47 has not finished joining\. Node 47 points to node 58 instead of node 50\.$/)
})

test('the user’s own lookup leads the conclusion, although the lesson’s write and read follow it', () => {
  const { conclusion, moment, reading, run } = changeLesson('chord-key-mapping', {
    actions: [{ do: 'lookup', from: 20, key: 59, at_step: 0 }],
  })
  expect(conclusion).toMatch(
    /^The lookup of key 59 reaches node 4 in 5 hops\. Its path leads from node 20 to nodes 32, 35, 44, 58 and 4\.$/,
  )
  expect(moment).toEqual({
    step: run.recording.returnedStep(run.end.operations[0].id),
    subject: 'the lookup of key 59',
  })
  expect(reading('hops')).toBe('5')
})

test('the figure stays at the end if the conclusion’s request is the last work', () => {
  expect(continueLesson('chord-lookup-54', [{ do: 'lookup', from: 8, key: 20 }]).moment).toBeUndefined()
})

test('the user’s unfinished join leads the conclusion, although the lesson’s lookup ends later', () => {
  const { conclusion } = changeLesson('chord-lookup-54', { actions: [{ do: 'join', node: 55, via: 42, at_step: 2 }] })
  expect(conclusion).toMatch(/^Node 55 has not finished joining\. Node 55 has not run stabilize\(\) yet\.$/)
})

test('a lost lookup is not covered up by a lookup of the same key with other routing', () => {
  const { id } = changeLesson('chord-lookup-42').run.recording.frame(1).inFlight[0]
  const { conclusion } = changeLesson('chord-lookup-42', { actions: [{ do: 'drop', message: id, at_step: 1 }] })
  expect(conclusion).toMatch(/^The lookup of key 42 with fingers gets no answer, because .*(lost|dropped)/)
})

test('the figure does not go back to a step before the user’s partition', () => {
  const others = [1, 14, 21, 32, 38, 42, 48, 51, 56]
  expect(continueLesson('chord-lookup-54', [{ do: 'partition', groups: [[8], others] }]).moment).toBeUndefined()
})

test('each of two compared lookups has its own measure', () => {
  const edit = (old) => ({ ...old, actions: old.actions.toSpliced(1, 0, { do: 'crash', node: 96 }) })
  expect(changeLesson('chord-lookup-42', { edit }).outcome.filter(({ id }) => id.startsWith('request:'))).toMatchObject(
    [
      { label: 'Lookup of key 42 without fingers', reading: { text: 'No answer' } },
      { label: 'Lookup of key 42 with fingers', reading: { text: 'Node 45' } },
    ],
  )
})

test('a lookup that ended before a join names the previous owner and the new owner', () => {
  const actions = [{ do: 'join', node: 20, via: 36, at_step: 1 }]
  expect(changeLesson('overlays-pastry-lookup', { actions }).answer('request')).toContain(
    'The lookup of key 20 ended at the previous owner, node 21. Node 20 owns the key now.',
  )
})

test('a key step says why a node adopts a crashed successor', () => {
  const edit = (file) => ({
    ...file,
    actions: [{ do: 'crash', node: 32 }, ...file.actions.filter(({ node }) => node !== 32)],
  })
  expect(changeLesson('chord-successor-lists', { edit }).keySteps.map(({ headline }) => headline)).toContain(
    'Node 35 still names the crashed node 32 as its predecessor. Node 15 trusts this reply, so it makes node 32 its successor.',
  )
})

test('the machines have the loads that the lesson about virtual nodes quotes', () => {
  const rangeWith = (virtualNodes) => changeLesson('chord-virtual-nodes', { config: { virtualNodes } }).reading('load')
  expect([4, 16, 32].map(rangeWith)).toEqual(['21 to 72', '13 to 65', '36 to 43'])
})

test('a duplicated lookup is forwarded twice, but has one key step for each hop', () => {
  const { id, sentStep } = changeLesson('chord-lookup-54').run.recording.messages[0]
  const { conclusion, keySteps, run } = changeLesson('chord-lookup-54', {
    actions: [{ do: 'duplicate', message: id, at_step: sentStep }],
  })
  expect(run.recording.messages.filter(({ from, to }) => from === 42 && to === 51)).toHaveLength(2)
  expect(conclusion).toContain('twice, because the message “lookup(54)” from node 8 to node 42 was duplicated')
  expect(keySteps.filter(({ label }) => label === 'At node 42')).toHaveLength(1)
})

test.each([
  ['chord-successor-lists', { successors: 2 }, 'takes 2 adjacent node failures instead of 3', 'ringBroken'],
  ['chord-replicas-15', { replicas: 2 }, 'takes 2 simultaneous node failures instead of 3', 'keysUnavailable'],
])(
  '%s with %j first says what can go wrong, and the suggestion shows it',
  { tags: ['slow'] },
  (name, config, risk, kind) => {
    const lucky = changeLesson(name, { config })
    expect(lucky.conclusion.split('. ')[0]).toContain(risk)
    const { actions } = lucky.suggestion
    expect(continueLesson(name, actions, config).kind).toBe(kind)
    expect(continueLesson(name, actions).kind).not.toBe(kind)
  },
)

test('every crash and loss in join(50) is named as the cause of the outcome', { tags: ['slow'] }, () => {
  const { recording } = changeLesson('chord-join-50')
  for (let at_step = 0; at_step <= recording.length; at_step++) {
    const { addresses, inFlight } = recording.frame(at_step)
    const faults = [
      ...addresses.map((node) => ({ do: 'crash', node })),
      ...inFlight.map(({ id }) => ({ do: 'drop', message: id })),
    ]
    for (const fault of faults) {
      const changed = changeLesson('chord-join-50', { actions: [{ ...fault, at_step }] })
      if (changed.conclusion === 'Node 50 is gone before it has finished joining.')
        expect(fault).toEqual({ do: 'crash', node: 50 })
      else expect(changed.conclusion).toMatch(/, because (node \d+ crashed|the message .* was lost)\./)
      expect(findUnsupportedClaims(changed)).toEqual([])
    }
  }
})

test('a delayed join request takes longer, and is not called harmless', () => {
  const actions = [{ do: 'delay', message: 1, ms: 100, at_step: 1 }]
  expect(changeLesson('chord-join-50', { actions }).conclusion).toMatch(
    /takes 160 ms instead of 60 ms, because .*was delayed\.$/,
  )
})

test('a lost lookup is not blamed on a crashed node that it never reached', () => {
  const actions = [
    { do: 'crash', node: 35, at_step: 1 },
    { do: 'drop', message: 2, at_step: 3 },
  ]
  expect(changeLesson('chord-lookup-37', { actions }).conclusion).toMatch(/because the message .* was lost\./)
})

const ADD_NODE_27 = { do: 'join', node: 27, via: 15, stabilize: true }

test('a node that is added before the lesson’s own join has its own conclusion', () => {
  const { conclusion, causes } = changeLesson('chord-join-50', { actions: [{ ...ADD_NODE_27, at_step: 0 }] })
  expect(conclusion).toMatch(/^Node 27 has joined, and key 24 moved from node 32 to node 27/)
  // The request of node 50 now has one more hop.
  expect(causes.flatMap(({ differences }) => differences)).toMatchObject([{ measure: 'Join time of node 50' }])
})

test('a join after a crash is not a cause of its own result', () => {
  const { conclusion, causes } = continueLesson('chord-join-50', [
    { do: 'crash', node: 58 },
    { ...ADD_NODE_27, at_step: 17 },
  ])
  expect(conclusion).toMatch(
    /^Node 27 has joined, and key 24 moved from node 32 to node 27\. Stabilization has linked node 27 to nodes 20 and 32\. Keys 53 and 55 have no live replica and cannot be read, because node 58 crashed\.$/,
  )
  const ofJoin = causes.find(({ change }) => change === 'the join of node 27').differences
  expect(ofJoin.map(({ measure }) => measure)).toEqual(['Successful lookups'])
})

test.each([
  ['chord-key-mapping', [{ do: 'join', node: 63, via: 58, stabilize: true }], /^Key 62 moved from node 4 to node 63/],
  ['chord-lookup-37', [{ do: 'lookup', from: 4, key: 37, routing: 'finger' }], /^The lookup .* fingers takes 4 hops/],
  ['chord-fingers-80', [{ do: 'lookup', from: 80, key: 42 }], /from node 80 to nodes 20, 32 and 45/],
  [
    'chord-broken-two-rings-corrected',
    [1, 2].map((rounds) => ({ do: 'maintain', rounds })),
    /^All successors and predecessors are correct/,
  ],
])('the experiment of %s answers its question', (name, actions, expected) => {
  const { measure } = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')).lesson.suggestion
  expect(continueLesson(name, actions as [object]).answer(measure)).toMatch(expected)
})
