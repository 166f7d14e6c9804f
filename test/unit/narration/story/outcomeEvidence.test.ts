import { expect, test } from 'vitest'
import { Frame } from '../../../../src/engine/record/frame.ts'
import { getAllFrameworkStyles } from '../../../../src/labs/mesos/model/frameworkStyle.ts'
import { listFrameworkTaskLines } from '../../../../src/labs/mesos/model/taskLines.ts'
import { layOutRaftStage } from '../../../../src/labs/raft/layout/raftLayout.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { concludeRun } from '../../../../src/narration/story/concludeRun.ts'
import { tellStoryOfRun } from '../../../../src/narration/story/tellStory.ts'
import { visibleMessages } from '../../../../src/scene/visibleMessages.ts'
import { changeLesson, dropInLesson } from '../../../support/changedRuns.ts'

const conclusionOf = ({ run, tested }) => concludeRun(getLoadedProtocol(run.scenario.lab), tested)
const keyStepsOf = ({ run, tested }) =>
  tellStoryOfRun(getLoadedProtocol(run.scenario.lab), run, [], 0, conclusionOf({ run, tested })).map(
    ({ definition }) => definition,
  )
const headlinesOf = (changed) =>
  keyStepsOf(changed)
    .map(({ claim }) => claim)
    .join('\n')
const dropFirst = (name, kind) => dropInLesson(name, ({ message }) => message.kind === kind)

function crashAtKeyStep(name, index, ...nodes) {
  const { step } = changeLesson(name).keySteps[index]
  return changeLesson(name, { actions: nodes.map((node, i) => ({ do: 'crash', node, at_step: step + i })) })
}

test.each([
  ['a dropped request', () => dropFirst('chord-join-50', 'askPredecessor')],
  ['a crashed successor', () => crashAtKeyStep('chord-join-50', 1, 58)],
])('after %s, the last figure of join(50) draws only the lost request of node 50', (_, change) => {
  const changed = change()
  const { recording } = changed.run
  const frame = new Frame(recording, recording.length, true, [conclusionOf(changed).lostMessage])
  expect(visibleMessages(frame)).toMatchObject([{ record: { from: 50, to: 58 }, look: { tone: 'lost' } }])
})

test('a repair of the successor lists ends with those lists', () => {
  const changed = changeLesson('chord-replicas-15', { actions: [4, 58].map((node) => ({ do: 'stabilize', node })) })
  expect(changed.conclusion).toMatch(/^All successors and predecessors are correct/)
  expect(changed.show.lists).toBe(true)
})

test('a broken ring also explains an unfinished finger table', () => {
  expect(crashAtKeyStep('chord-fingers-80', 2, 96).answer('fingers')).toContain('only 5 of its 7 fingers')
})

test('a read of NIL names the lost disk, even if the write failed', () => {
  expect(headlinesOf(changeLesson('quorum-lost-copy', { config: { w: 3 } }))).toContain(
    'N1 lost its disk and N3 refused',
  )
})

test('a read of NIL during the first write is allowed, and the other read has its own value', () => {
  const { conclusion, reading } = dropFirst('quorum-write-back', 'read')
  expect(conclusion).toContain('No write had succeeded when the read began')
  expect(reading('read:3')).toBe('Returns 1')
})

test('crashed replicas recover in the story before they serve a read', () => {
  const headlines = headlinesOf(changeLesson('quorum-sloppy', { config: { sloppy: false } }))
  expect(headlines).toMatch(/a and c have recovered.*first read/s)
})

test('the key step of a dropped assignment shows the master', () => {
  expect(keyStepsOf(dropFirst('mapreduce-pairs', 'assignReduce'))).toContainEqual(
    expect.objectContaining({ claim: expect.stringContaining('assignment of reducer 0'), show: { nodes: true } }),
  )
})

test('a job with other settings keeps the key step of the lesson’s crash', () => {
  const keySteps = keyStepsOf(changeLesson('mapreduce-worker-crash', { config: { workers: 3 } }))
  expect(keySteps.map(({ label }) => label)).toContain('w3 crashes')
})

test('a move to a crashed datanode is told as a failure', () => {
  expect(headlinesOf(crashAtKeyStep('mapreduce-hdfs-rebalance', 2, 'w5'))).toMatch(
    /cannot store it.*moves 0 blocks, because node w5 crashed.*no confirmation from w5/s,
  )
})

test('an election that needs a recovery follows a key step for that recovery', () => {
  expect(headlinesOf(crashAtKeyStep('raft-snapshot', 1, 'S1'))).toMatch(
    /S3 recovers, so a majority.*becomes the leader/s,
  )
})

test('a repeated candidacy is blamed on the missing votes', () => {
  expect(headlinesOf(crashAtKeyStep('raft-election', 2, 'S2', 'S3'))).toContain('majority of the votes in term 2')
})

test('without labeled messages, Raft’s clients get a column and its entries get wider', () => {
  const { config } = changeLesson('raft-retry').run.scenario
  const [busy, quiet] = [false, true].map((isQuiet) =>
    layOutRaftStage(config, { entries: 5, term: 2 }, 900, 500, isQuiet),
  )
  expect(quiet.cell.width).toBeGreaterThan(busy.cell.width)
  expect(quiet.x.lane).toBeGreaterThan(busy.x.lane)
})

test('a task whose accept message is lost is not lost on an agent', () => {
  const changed = dropInLesson(
    'mesos-three-masters',
    ({ from, message }) => from === 'MPI' && message.kind === 'accept',
  )
  expect(changed.conclusion).toMatch(/“accept.* was lost\. The master reported the task as lost/)
})

test('a finished task says where it read its input, if the figure draws that input', () => {
  const linesOf = ({ run: { end } }, name) =>
    listFrameworkTaskLines(end, getAllFrameworkStyles(end).get(name), 2, { files: true }).map(({ texts }) => texts[0])
  const lesson = changeLesson('mesos-blue-file')
  expect(linesOf(lesson, 'Hadoop')).toEqual(['finished on S2, local read', 'finished on S3, local read'])
  expect(linesOf(lesson, 'MPI')).toEqual(['finished on S2', 'finished on S3'])
  const config = { frameworks: lesson.run.scenario.config.frameworks.map((one) => ({ ...one, wait_s: 0 })) }
  expect(linesOf(changeLesson('mesos-blue-file', { config }), 'Hadoop')).toContain('finished on S1, remote read')
})

test('a task stays lost when its agent recovers', () => {
  const actions = ['crash', 'recover'].map((verb, i) => ({ do: verb, node: 'S1', at_step: 25 + i }))
  const frame = changeLesson('mesos-two-frameworks', { actions }).run.recording.frame(27)
  const [{ texts }] = listFrameworkTaskLines(frame, getAllFrameworkStyles(frame).get('Hadoop'), 2)
  expect(texts[0]).toBe('lost on S1 (unreported)')
})

test('stabilizing an intact ring leaves the lookup in the outcome', () => {
  expect(changeLesson('chord-lookup-54', { actions: [{ do: 'stabilize', node: 1 }] }).conclusion).toContain(
    'The stabilization at node 1 alters no value in the table.',
  )
})

test('the last figure does not draw a loss at a node that has recovered', () => {
  const changed = changeLesson('overlays-can-failure', { actions: [{ do: 'recover', node: 47, at_step: 44 }] })
  expect(conclusionOf(changed).lostMessage).toBeUndefined()
})

test.each([
  ['tiers-update', 'written'],
  ['mapreduce-hdfs-read', 'data'],
])('the outcome of %s draws the lost message "%s"', (name, kind) => {
  const changed = dropFirst(name, kind)
  expect(conclusionOf(changed).lostMessage).toBe(changed.run.changes[0].step.messageId)
})

test('the figure shows a failed write, and not the concurrent write that began later', () => {
  const { moment, run } = dropInLesson('quorum-order-lost', ({ from }) => from === 'alice')
  expect(run.recording.step(moment.step)).toMatchObject({ kind: 'timer', node: 'alice' })
})

test('a worker that crashes is not said to repeat its lost report', () => {
  const { conclusion } = dropInLesson(
    'mapreduce-worker-crash',
    ({ message, from }) => message.kind === 'mapDone' && from === 'w3',
  )
  expect(conclusion).not.toContain('repeated')
})

test('a broken ring ends at a node that exists', () => {
  const ring = crashAtKeyStep('chord-broken-no-ring-corrected', 1, 12).outcome.find(({ id }) => id === 'ring')
  expect(ring).toMatchObject({ reading: { text: 'Broken' }, evidence: [6] })
})
