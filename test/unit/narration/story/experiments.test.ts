import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { buildOutcomeTable } from '../../../../src/narration/causes/outcomeTable.ts'
import { changeLesson, findFlawsOfExplanation } from '../../../support/changedRuns.ts'

const userActionsOf = (name) =>
  JSON.parse(readFileSync(`test/cases/what-if/${name}.json`, 'utf8')).actions.filter(({ at_step }) => at_step)
const changePlacement = (name) =>
  changeLesson('mapreduce-placement', { actions: userActionsOf(name), continues: false })
const stepsOfKind = ({ recording }, kind) => recording.steps.filter((step) => step.kind === kind)
const tableOf = ({ tested, statements }) =>
  buildOutcomeTable(
    tested,
    statements.map(({ value }) => value.id),
  )

test.each(['mapreduce-delay-said-to-save-job', 'mapreduce-partition-blamed-on-crash'])(
  'in every repetition of %s, a remaining crash keeps its virtual time',
  (name) => {
    const { run, tested } = changePlacement(name)
    const [{ time_us }] = stepsOfKind(run, 'crash')
    const others = tested.experiments.filter(({ changes }) => changes.every(({ action }) => action.do !== 'crash'))
    const times = others.map(({ repeated }) => stepsOfKind(repeated, 'crash').map((step) => step.time_us))
    expect(times.length).toBeGreaterThan(0)
    expect(times).toEqual(others.map(() => [time_us]))
  },
)

test('a fault on a message stays with that message, although an earlier request is removed', () => {
  const write = { do: 'put', client: 'writer', key: 'other', value: 'x', at_step: 0 }
  const { recording } = changeLesson('quorum-sliders', { actions: [write] })
  const read = recording.messages.find(({ from }) => from === 'reader')
  const first = recording.messages.find(({ from }) => from === 'writer')
  const actions = [write, { do: 'duplicate', message: first.id, at_step: first.sentStep }]
  const later = changeLesson('quorum-sliders', { actions }).recording.messages.find(({ from }) => from === 'reader')
  const { tested } = changeLesson('quorum-sliders', {
    actions: [...actions, { do: 'drop', message: later.id, at_step: later.sentStep }],
  })
  const { repeated } = tested.experiments.find(({ changes }) => changes[0].action.do === 'duplicate')
  const dropped = repeated.recording.message(stepsOfKind(repeated, 'drop').at(-1).messageId)
  expect(later.id).not.toBe(read.id)
  expect(dropped).toMatchObject({ id: read.id, from: 'reader', to: later.to })
})

test('the table starts with the conclusion’s value and with the change that altered it', () => {
  const { columns, rows } = tableOf(changePlacement('mapreduce-partition-blamed-on-crash'))
  expect(columns.map(({ title }) => title)).toEqual([
    'Without the partition',
    'Without the crash of w1',
    'Without the recovery of w1',
  ])
  expect(rows[0]).toMatchObject({
    label: 'Job',
    text: 'Fails',
    cells: ['Gives the correct output', undefined, undefined],
  })
})

test('of crashes that are each enough, the one that stopped a message is named, and they share a column', () => {
  const actions = ['master', 'namenode'].map((node, i) => ({ do: 'crash', node, at_step: 1 + i }))
  const changed = changeLesson('mapreduce-word-count', { actions })
  expect(changed.conclusion).toContain('The job fails, because the namenode crashed.')
  expect(tableOf(changed).columns[0].title).toBe('Without the crashes of the master and the namenode')
})

test('a changed setting’s column names the value that the setting had', () => {
  expect(tableOf(changeLesson('quorum-stale-read', { config: { r: 2 } })).columns.map(({ title }) => title)).toContain(
    'With R = 1',
  )
})

test('a run that is too large to repeat blames no fault', () => {
  const actions = Array.from({ length: 13 }, (_, i) => ({ do: i % 2 ? 'recover' : 'crash', node: 58, at_step: 1 + i }))
  const { causes, conclusion } = changeLesson('chord-join-50', { actions })
  expect(causes).toEqual([])
  expect(conclusion).not.toMatch(/crash|recover/)
})

test('a run from a blank scenario has no original run, and its settings are not causes', () => {
  const edit = (document) => ({ ...document, basedOn: 'raft-new' })
  const { run, causes } = changeLesson('raft-new', { config: { preVote: true }, edit })
  expect(run.original).toBeUndefined()
  expect(causes).toEqual([])
})

test('a fault stays with its own request, although another request sends a message that looks the same', () => {
  const dropIn = (actions, matches) => {
    const { id, sentStep } = changeLesson('chord-lookup-42', { actions }).recording.messages.find(matches)
    return [...actions, { do: 'drop', message: id, at_step: sentStep }]
  }
  const first = dropIn([], ({ from, to }) => from === 80 && to === 20)
  const actions = dropIn(first, ({ from, to }) => from === 45 && to === 80)
  const { columns, rows } = tableOf(changeLesson('chord-lookup-42', { actions }))
  const cellOf = (label) =>
    rows.find((row) => row.label.endsWith(label)).cells[columns.findIndex(({ title }) => title.endsWith('“lookup”'))]
  expect([cellOf('with fingers'), cellOf('without fingers')]).toEqual(['Node 45', undefined])
})

test('a fault that prevents a failure by luck is stated with the other result', () => {
  const { id, sentStep } = changeLesson('quorum-lost-update').recording.messages.find(
    ({ from, to }) => from === 'N3' && to === 'alice',
  )
  const { conclusion } = changeLesson('quorum-lost-update', {
    actions: [{ do: 'delay', message: id, ms: 1000, at_step: sentStep }],
  })
  expect(conclusion).toMatch(
    /^The read returns book\+pen instead of book, because the message “ack” from node N3 to alice was delayed\. Client bob wrote 1 s after alice, which outweighs the clock skew of 500 ms \(last write wins\)\.$/,
  )
})

test.each([
  ['quorum-sloppy', [{ do: 'crash', node: 'd', at_step: 10 }]],
  [
    'overlays-kademlia-failure',
    [
      { do: 'delay', message: 66, ms: 802, at_step: 49 },
      { do: 'drop', message: 77, at_step: 57 },
      { do: 'delay', message: 66, ms: 738, at_step: 65 },
    ],
  ],
])('every repetition of a changed %s can be opened as the same run', (name, actions) => {
  expect(findFlawsOfExplanation(changeLesson(name, { actions }))).toEqual([])
})

test('a slowdown that only keeps the job running until a crash is not named', () => {
  const { conclusion, causes } = changeLesson('mapreduce-slow-worker', {
    actions: [{ do: 'crash', node: 'namenode', at_step: 300 }],
  })
  expect(causes.map(({ matters }) => matters)).toEqual([true, true])
  expect(conclusion).toMatch(/^The job fails, because the namenode crashed\./)
})
