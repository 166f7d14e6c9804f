import { groupItemsBy } from '../../../engine/groupItemsBy.ts'
import { shortenWithEllipsis } from '../../../protocols/custom/messages.ts'
import { loadProtocolModule } from '../../../protocols/custom/runtime/protocolSandbox.ts'
import { viewCustomNode } from '../../../protocols/custom/view.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import type { LabStory, RunMeasure } from '../../story/labStory.ts'
import { concludeCustomRun } from './conclusion.ts'
import { chooseCustomKeySteps } from './keySteps.ts'
import { describeCustomOutcome, listResultFields, type NodeField } from './outcome.ts'
import { type FinishedCustomRun, readCustomRunHistory } from './runHistory.ts'

export const customProtocolStory: LabStory<FinishedCustomRun> = {
  keySteps: chooseCustomKeySteps,
  outcome: describeCustomOutcome,
  conclude: concludeCustomRun,
  measure(run) {
    const { violated, crashed, lost } = readCustomRunHistory(run)
    return [
      { label: 'Violated invariants', value: violated.join(', ') || 'None', isBad: violated.length > 0 },
      ...measureFields(run),
      { label: 'Nodes down', value: crashed.join(', ') || 'None', isBad: crashed.length > 0, evidence: crashed },
      { label: 'Lost messages', value: String(lost.length) },
    ]
  },
  suggest({ end, scenario }) {
    const node = end.addresses.find((address) => end.status(address) === 'crashed')
    if (end.networkPartition !== undefined) {
      const question = 'Does the protocol catch up on its own when the partition heals?'
      return { question, label: 'Heal the network', actions: [{ do: 'heal' }] }
    }
    if (node !== undefined) {
      const question = `What does ${node} do when it restarts with only its durable fields?`
      return { question, label: `Recover ${node}`, actions: [{ do: 'recover', node }] }
    }
    const [command] = loadProtocolModule(scenario.config.source).commands
    // A run that was stopped offers Continue instead.
    if (command?.nodes[0] === undefined || end.inFlight.length + end.timers.length > 0) return undefined
    const { name, nodes } = command
    const question = `What changes if ${nodes[0]} runs the command “${name}” now?`
    return { question, label: 'Run the command', actions: [{ do: 'command', node: nodes[0], name }] }
  },
}

const MAX_NAMED_NODES = 4
/** One field must not fill the whole table. */
const MAX_ROWS_PER_FIELD = 2

/** Gives each cell a single value. Nodes share a row only if they agree in this run and in the original run. */
function measureFields(run: FinishedCustomRun): RunMeasure[] {
  const [now = [], before = []] = [run, run.original].map(
    (one) => one && (listViewedFields(one) ?? listResultFields(one)),
  )
  const originalOf = ({ node, label }: NodeField) =>
    before.find((old) => old.node === node && old.label === label)?.value
  return [...groupItemsBy(now, ({ label }) => label)].flatMap(([label, fields]) =>
    Array.from(groupItemsBy(fields, (field) => JSON.stringify([field.value, originalOf(field)])).values(), (group) => {
      const first = group[0] as NodeField
      const row = { label, value: first.value, original: originalOf(first) }
      if (group.length === fields.length) return row
      const nodes = group.map(({ node }) => node)
      return { ...row, label: `${label} (${formatTruncatedList(nodes, MAX_NAMED_NODES)})`, evidence: nodes }
    })
      .sort((a, b) => Number(a.value === a.original) - Number(b.value === b.original))
      .slice(0, MAX_ROWS_PER_FIELD),
  )
}

/** Returns the statuses and the fields that the protocol's view shows, or undefined if it shows none. */
function listViewedFields({ scenario: { config }, end }: FinishedCustomRun): NodeField[] | undefined {
  const module = loadProtocolModule(config.source)
  const shown = module.nodes.flatMap((node) => {
    const { status, fields } = viewCustomNode(module, end.state(node) ?? {}, node).value ?? {}
    const rows = Object.entries({ ...(status && { Status: status[0] }), ...fields })
    return rows.map(([label, value]) => ({
      node,
      label,
      value: end.status(node) === 'crashed' && label === 'Status' ? 'Crashed' : shortenWithEllipsis(value, 24),
    }))
  })
  return shown.length > 0 ? shown : undefined
}
