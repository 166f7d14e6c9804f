import { expect, test } from 'vitest'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { changeLesson, findUnsupportedClaims } from '../../../support/changedRuns.ts'

/** As on the page, each suggested action waits until the previous action has finished. */
function followSuggestion(name, change) {
  let changed = changeLesson(name, change)
  const actions = [...(change.actions ?? [])]
  let at_step = changed.recording.length
  for (const action of changed.suggestion.actions) {
    actions.push({ ...action, at_step })
    changed = changeLesson(name, { ...change, actions, continues: false })
    const run = new ScenarioRun(getLoadedProtocol(changed.scenario.lab), changed.scenario)
    run.toEnd(at_step + 1)
    while (!run.isSettled && run.step());
    at_step = run.kernel.steps
  }
  return changed
}

const crash = (...nodes) => ({ actions: nodes.map((node, at_step) => ({ do: 'crash', node, at_step })) })
const disable = (rule, config?) => ({ config, edit: (file) => ({ ...file, without: [rule] }) })
const STALE_READ = /^No re.*, but a read can miss an acknowledged write/

test.each([
  ['quorum-overlap', { config: { w: 1 } }, /^No read was stale, but a read can miss .* W \+ R = 1 \+ 2/, 'staleRead'],
  ['quorum-merkle', { config: { r: 1 } }, STALE_READ, 'staleRead'],
  ['quorum-put-k14', { config: { sloppy: true } }, STALE_READ, 'staleRead'],
  ['quorum-put-k14', { config: { unreachable: 'answerLocal' } }, STALE_READ, 'staleRead'],
  ['quorum-challenge-old-value', { config: { scheme: 'leader' } }, /but a failover can lose/, 'staleRead'],
  [
    'quorum-challenge-old-value',
    { config: { w: 3 } },
    /^Writes now tolerate no further failure, because of the setting “W = 3”\.$/,
    'writeFails',
  ],
  [
    'quorum-challenge-old-value',
    crash('N1'),
    /^Reads now tolerate no further failure, because node N1 crashed\.$/,
    'readFails',
  ],
  ['quorum-sliders', { actions: [{ do: 'wipe', node: 'N2', at_step: 15 }] }, /but a new read .* v1/, 'staleRead'],
])(
  'a lucky run of %s names its risk first, and suggests the failure (%#)',
  { tags: ['slow'] },
  (name, change, risk, failure) => {
    const changed = changeLesson(name, change)
    expect(changed.conclusion).toMatch(risk)
    expect(changed.tested.experiments.filter((one) => one.changes[0].isByUser && one.differences.length === 0)).toEqual(
      [],
    )
    expect(findUnsupportedClaims(changed)).toEqual([])
    expect(followSuggestion(name, change).kind).toBe(failure)
  },
)

test('a repeated run keeps a read behind the write that it has waited for', { tags: ['slow'] }, () => {
  const { causes } = followSuggestion('quorum-overlap', { config: { w: 1 } })
  const refusal = causes.find(({ change }) => change.includes('refused'))
  expect(refusal.matters).toBe(false)
})

test.each([
  [
    'raft-request',
    crash('S4', 'S5'),
    /^Leader S. has a majority, but one more crash would stop all commits.* S4 and (node )?S5/,
    /^No leader can commit/,
  ],
  [
    'raft-request',
    { config: { servers: ['S1', 'S2', 'S3', 'S4'] } },
    /^Leader S1 has a majority and can tolerate only 1 crash instead of 2, because of the setting “4 servers”\.$/,
    /^No leader can commit/,
  ],
  [
    'raft-request',
    { config: { servers: ['S1', 'S2'] } },
    /^Leader S1 has a majority, but one crash would stop all commits, because of the setting “2 servers”\.$/,
    /^No leader can commit/,
  ],
  [
    'raft-election',
    disable('vote.once'),
    /^Two leaders can win the same term, because of the disabled line “if votedFor is null or candidateId”\.$/,
    /is violated/,
  ],
  ['raft-retry', disable('restart.vote'), /^Two leaders can win the same term/, /is violated/],
  ['raft-request', disable('vote.complete'), /^A committed entry can be lost/, /is violated/],
  ['raft-request', disable('serve.confirm', { readIndex: true }), /^A read can be stale/, /is violated/],
])(
  'a weakened cluster in %s names its risk, and suggests the failure (%#)',
  { tags: ['slow'] },
  (name, change, risk, failure) => {
    const changed = changeLesson(name, change)
    expect(changed.conclusion).toMatch(risk)
    expect(findUnsupportedClaims(changed)).toEqual([])
    expect(followSuggestion(name, change).answer(changed.suggestion.measure)).toMatch(failure)
  },
)
