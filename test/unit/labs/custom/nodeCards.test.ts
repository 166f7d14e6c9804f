import { expect, test } from 'vitest'
import { layOutCustomProtocolFigure } from '../../../../src/labs/custom/layout/customLayout.ts'
import { layOutCustomProtocolMessages } from '../../../../src/labs/custom/layout/messageLayout.ts'
import { getNodeBoxRect } from '../../../../src/labs/custom/layout/nodeBoxes.ts'
import { collectNodeCardContents } from '../../../../src/labs/custom/model/cardSamples.ts'
import { formatCommandLabel } from '../../../../src/labs/custom/model/commandLabel.ts'
import { extractCodeExecutedInStep } from '../../../../src/labs/custom/model/handlerExcerpt.ts'
import { describeCustomMessage } from '../../../../src/labs/custom/model/messageText.ts'
import { buildNodeCards } from '../../../../src/labs/custom/model/nodeCards.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { formatProtocolValue } from '../../../../src/protocols/custom/formatValue.ts'
import { createCustomCodeListing } from '../../../../src/protocols/custom/listing.ts'
import { loadProtocolModule } from '../../../../src/protocols/custom/runtime/protocolSandbox.ts'
import { rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../../src/scene/graphics/messagePlacement.ts'
import { publicScenario, read, recorded } from '../../../support/scenarios.ts'

const SOURCE = `export default {
  nodes: ['A', 'B'],
  init: () => ({ total: 0, seen: [] }),
  durable: ['total'],
  commands: {
    add(state, ctx) {
      state.total++
      state.seen.push('x')
      remind(ctx)
    },
  },
}
function remind(ctx) {
  ctx.setTimer('late', 90)
  ctx.setTimer('soon', 40)
}
function unused() {}`

const protocol = getLoadedProtocol('custom')
const actions = [
  { do: 'command', node: 'A', name: 'add' },
  { do: 'crash', node: 'A', at_ms: 7 },
]
const recording = recorded(
  protocol,
  read({ schema: 'clusterscope/1', lab: 'custom', title: 'Counter', config: { source: SOURCE }, actions }),
)
const module = loadProtocolModule(SOURCE)
const describerOf =
  ({ config }) =>
  (record) =>
    describeCustomMessage(loadProtocolModule(config.source), record)

test('a card shows the changes of the step in the order of init, and the timer that fires next comes first', () => {
  const [a, b] = buildNodeCards(recording.frame(1), module)
  expect(a).toMatchObject({
    isActive: true,
    fields: [
      { name: 'total', oldValue: '0', value: '1', isDurable: true },
      { name: 'seen', oldValue: '[]', value: "['x']", isDurable: false },
    ],
    timers: [{ name: 'soon', remaining: expect.stringContaining('40 ms') }, { name: 'late' }],
  })
  expect(b).toMatchObject({ isActive: false, downtime: '', timers: [] })
  expect(b.fields.map(({ oldValue }) => oldValue)).toEqual([undefined, undefined])
})

test('a crashed node keeps only its durable fields', () => {
  expect(buildNodeCards(recording.frame(2), module)[0]).toMatchObject({
    isDown: true,
    downtime: expect.stringContaining('7 ms'),
    fields: [{ value: '1', isLost: false }, { isLost: true }],
    timers: [],
  })
})

test('the code of a step is its handler and the functions that used ctx', () => {
  const [whole] = createCustomCodeListing(SOURCE)
  const { lines } = extractCodeExecutedInStep(whole, module, recording.step(1))
  expect(lines.map(({ id }) => Number(id.split('.')[1]))).toEqual([6, 7, 8, 9, 10, 13, 14, 15, 16])
  expect(lines.slice(0, 2).map(({ indent }) => indent)).toEqual([0, 1])
  expect(extractCodeExecutedInStep(whole, module, recording.step(2))).toBeUndefined()
})

test('values look like JavaScript literals', () => {
  expect(formatProtocolValue({ a: [1, null], 'b c': 'it\'s "x"\n' })).toBe(`{a: [1, null], 'b c': 'it\\'s "x"\\n'}`)
})

test('a command gets a readable label that differs from the built-in actions', () => {
  expect(formatCommandLabel('takeSnapshot')).toBe('Take snapshot')
  expect(['sendToP1', 'sendToA', 'askP1Again', 'sendACKNow', 'propose2', 'p1'].map(formatCommandLabel)).toEqual([
    'Send to P1',
    'Send to A',
    'Ask P1 again',
    'Send ACK now',
    'Propose 2',
    'P1',
  ])
  expect(formatCommandLabel('crash')).not.toBe('Crash')
})

test.each(['custom-paxos', 'custom-snapshot', 'custom-two-phase-commit-blocking'])(
  'in %s, no message label covers a card, a node or another label',
  { tags: ['slow'] },
  (name) => {
    const scenario = publicScenario(name)
    const run = recorded(protocol, scenario)
    const samples = collectNodeCardContents(run, run.length, loadProtocolModule(scenario.config.source))
    for (const [width, height] of [
      [900, 370],
      [700, 230],
      [366, 380],
    ]) {
      const layout = layOutCustomProtocolFigure(samples, width, height)
      const shapes = layout.nodes.flatMap((box) => box.card ?? [getNodeBoxRect(box), box.caption])
      const frames = run.steps.map(({ index }) =>
        layOutCustomProtocolMessages(run.frame(index), layout, describerOf(scenario))
          .filter(({ small }) => !small)
          .map((message) => getMessageRectBetweenSteps(message)),
      )
      expect(frames.flat().length).toBeGreaterThan(run.length / 2)
      for (const labels of frames)
        expect(labels.filter((a) => [...shapes, ...labels].some((b) => a !== b && rectsOverlap(a, b)))).toEqual([])
    }
  },
)

test('of two messages in one channel, the earlier one is drawn closer to the receiver', { tags: ['slow'] }, () => {
  const scenario = publicScenario('custom-snapshot')
  const run = recorded(protocol, scenario)
  const layout = layOutCustomProtocolFigure(
    collectNodeCardContents(run, run.length, loadProtocolModule(scenario.config.source)),
    900,
    370,
  )
  // Node A has just sent a transfer to node B, after its marker.
  const frame = run.frame(5)
  const drawn = layOutCustomProtocolMessages(frame, layout, describerOf(scenario))
  const [marker, transfer] = frame.inFlight
    .filter(({ from, to }) => from === 'A' && to === 'B')
    .map((record) => drawn.find(({ id }) => id === record.id))
  expect(marker.rest).toBeGreaterThan(transfer.rest)
  expect([marker.small, transfer.small]).toEqual([false, false])
})
