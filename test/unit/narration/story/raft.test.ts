import { readdirSync, readFileSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  applyRandomFaults,
  changeLesson,
  dropInLesson,
  findFlawsOfExplanation,
  findUnsupportedClaims,
  randomFaults,
} from '../../../support/changedRuns.ts'

const LESSONS = readdirSync('public/scenarios').flatMap((file) => /^(raft-.*)\.json$/.exec(file)?.[1] ?? [])
const crash = (node, at_step) => ({ do: 'crash', node, at_step })

test.each(LESSONS)('%s has a well-formed explanation', { tags: ['slow'] }, (name) => {
  expect(findFlawsOfExplanation(changeLesson(name))).toEqual([])
})

test('the remaining majority elects a leader after a split vote', () => {
  const { conclusion } = changeLesson('raft-election', { actions: [crash('S5', 26)] })
  expect(conclusion).toMatch(
    /^S2 becomes the leader of term 4, because nodes S5 and S1 crashed\. Candidates S2 and S3 split the vote in term 3, and S2 then won a majority of the votes\.$/,
  )
  expect(conclusion).toMatch(/S2 and S3 split the vote in term 3/)
})

test('a run without a majority goes on until an election fails', () => {
  const { conclusion, keySteps, run } = changeLesson('raft-election', { actions: [crash('S2', 6), crash('S3', 7)] })
  expect(conclusion).toMatch(
    /^No leader can be elected: no server reaches a majority, because nodes S2, S3 and S1 crashed\.$/,
  )
  expect(run.scenario.actions.at(-1).do).toBe('advance')
  expect(keySteps.map(({ label }) => label)).toContain('S5 times out')
})

test.each([
  [
    'raft-figure-7',
    ['append.match'],
    /^Log matching is violated: two logs share an entry but differ before it, because of the disabled line “if prevLogTerm differs: reply false”\.$/,
  ],
  [
    'raft-figure-8-kept',
    ['vote.complete'],
    /^Leader completeness is violated: S5 leads term 5 but lacks a committed entry, because of the disabled line “and candidate’s log is up-to-date”\.$/,
  ],
  [
    'raft-retry',
    ['serve.known', 'commit.once'],
    /^The 2nd read of x returns 1 instead of 2, because of the disabled lines “if duplicate: resend the saved reply” and “skip duplicate requests”\. Linearizability is violated: the read of x returns the outdated value 1\.$/,
  ],
  [
    'raft-read-index',
    ['serve.confirm'],
    /^The read of x returns 1 instead of 2, because of the disabled line “from a majority, then reply”\. Linearizability is violated: the read of x returns the outdated value 1\.$/,
  ],
  [
    'raft-two-leaders',
    [],
    /^Election safety is violated: S1 and S5 win the same term, because the network partition separated client B, node S1 and node S2 from the other nodes\.$/,
  ],
])('%s without %j names the violation and its cause', (name, without, expected) => {
  expect(changeLesson(name, { edit: (document) => ({ ...document, without }) }).conclusion).toMatch(expected)
})

test('the conclusion of a randomly changed run agrees with its result', { tags: ['slow'] }, async () => {
  const settings = fc.record({ preVote: fc.boolean(), disk_ms: fc.constantFrom(0, 5) })
  await fc.assert(
    fc.property(fc.constantFrom(...LESSONS), randomFaults, settings, (name, faults, config) => {
      const changed = applyRandomFaults(name, faults, { config })
      const { kind, conclusion, result } = changed
      expect([...findFlawsOfExplanation(changed), ...findUnsupportedClaims(changed)]).toEqual([])
      expect(changed.reading('safety') === 'Violated').toBe(result.violations.length > 0)
      const { leader, servers, operations } = result
      expect(changed.reading('leader') === 'None').toBe(leader === null)
      if (['noMajority', 'timersFrozen', 'noElection'].includes(kind)) expect(leader).toBeNull()
      if (kind === 'requestUnanswered') expect(operations.some(({ status }) => status !== 'ok')).toBe(true)
      const named = /(\w+) (?:becomes|stays) the leader of term (\d+)/.exec(conclusion)
      if (named) expect(named.slice(1)).toEqual([leader, `${servers.find((server) => server.name === leader).term}`])
    }),
    { seed: 104, numRuns: 30 },
  )
})

test('healing a partition makes the old leader step down', () => {
  const at_step = changeLesson('raft-minority').keySteps[2].step
  const healed = changeLesson('raft-minority', { actions: [{ do: 'heal', at_step }] })
  expect(healed.reading('leaders')).toBe('1')
  expect(healed.reading('leader')).not.toBe('S1, term 1')
})

test('a new leader commits a write of an earlier term only through an entry of its own term', () => {
  const { run } = changeLesson('raft-request')
  const sent = run.recording.steps.find(({ node, input }) => node === 'S1' && input?.kind === 'request').index
  const { answer, result } = changeLesson('raft-request', { actions: [crash('S1', sent)] })
  expect(answer('request')).toContain(
    `Leader ${String(result.leader)} inherited it and stored a later entry of its own term`,
  )
})

test('a write that was committed before the leader crashed stays committed', () => {
  const { step } = changeLesson('raft-request').keySteps[3]
  const { conclusion, answer } = changeLesson('raft-request', { actions: [crash('S1', step)] })
  expect(conclusion).toMatch(/becomes the leader of term 2/)
  expect(answer('request')).toMatch(/^The write x=3 is committed/)
})

test('a partition of the leader tells the client’s retries and the split vote', () => {
  const groups = [
    ['S1', 'S2', 'A'],
    ['S3', 'S4', 'S5', 'B'],
  ]
  const at_step = changeLesson('raft-request').keySteps[1].step
  const { conclusion, keySteps } = changeLesson('raft-request', { actions: [{ do: 'partition', groups, at_step }] })
  const story = keySteps.map(({ headline }) => headline).join(' ')
  expect(story).toContain('S1 appends the request of entry 1 again as entry 2, because client A got no reply')
  expect(story).toMatch(
    /Term 2 had no leader, because candidates S3 and S4 split the vote\. S4 starts a new election in term 3/,
  )
  expect(story).toContain('S4 commits its log up to entry 1 (a no-op)')
  expect(conclusion).toMatch(
    /^Client A gets no reply to its write x=3, because the network partition separated node S1, node S2 and client A from the other nodes\.$/,
  )
})

test('a lost vote request to a crashed server is not blamed for the election', () => {
  const { conclusion } = dropInLesson('raft-election', ({ to, message }) => to === 'S1' && message.term === 2)
  expect(conclusion).toMatch(
    /^The loss of the message “RequestVote\(2\)” from node S5 to node S1 alters no value in the table\.$/,
  )
})

test.each([
  [
    'raft-pre-vote',
    /^S3 becomes the leader of term 4, because of the setting “no pre-vote”\. The higher term of S3 made leader S1 step down, and S3 then won a majority of the votes\.$/,
  ],
  ['raft-snapshot', /^S3 catches up\. The leader sent it the missing entries 1 to 4 through AppendEntries\.$/],
  ['raft-two-leaders', /^No term has two leaders/],
  ['raft-one-at-a-time', /^The change to 5 members succeeds\.$/],
])('the question of %s gets its answer', (name, expected) => {
  const { rerun, measure } = JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')).lesson.suggestion
  expect(changeLesson(name, { config: rerun.config }).answer(measure)).toMatch(expected)
})

test('pre-vote saves the time of a split vote', () => {
  expect(changeLesson('raft-split-vote', { config: { preVote: true } }).answer('electionTime')).toMatch(
    /^S4 is elected at 192 ms instead of 381 ms, because of the setting “pre-vote”\. The servers held 1 election instead of 2\.$/,
  )
})
