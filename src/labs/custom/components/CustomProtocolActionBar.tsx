import { sum } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { ProtocolCommand } from '../../../protocols/custom/runtime/types.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { createPartitionEntry } from '../../../ui/stage/faultEntries.ts'
import { formatCommandLabel } from '../model/commandLabel.ts'
import type { CustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'

const MAX_BUTTONS = 2
/** The labels of all buttons may have this many characters in total. A longer row would crowd the narration. */
const MAX_BUTTON_CHARACTERS = 26
const MAX_LABEL_CHARACTERS = 28

/** The protocol's commands, followed by the faults. Up to three actions are buttons, and the others are in a menu. */
export function CustomProtocolActionBar({ model: { frame, module } }: { model: CustomProtocolViewModel }) {
  const up = module.nodes.filter((node) => isNodeUp(frame, node))
  const down = withoutItems(module.nodes, up)
  const createNodeForm = (label: string, nodes: readonly string[], action: { do: string; name?: string }) =>
    nodes.length === 0
      ? { label, disabled: true }
      : { label, fields: [choiceField('node', 'Node', nodes)], onSubmit: action }
  const createCommand = ({ name, nodes }: ProtocolCommand) => {
    const label = truncateLabel(formatCommandLabel(name), MAX_LABEL_CHARACTERS)
    const available = nodes.filter((node) => up.includes(node))
    const [node] = available
    if (nodes.length > 1 || node === undefined) return createNodeForm(label, available, { do: 'command', name })
    const run = () => performAction({ do: 'command', node, name })
    return { label, hint: `Run the command ${name} on node ${node}`, run }
  }
  const actions = [
    ...module.commands.map(createCommand),
    { ...createNodeForm('Crash a node', up, { do: 'crash' }), isFault: true },
    { ...createNodeForm('Recover a node', down, { do: 'recover' }), isFault: true },
    createPartitionEntry(frame, module.nodes.slice(0, 1)),
  ]
  const buttonCount =
    sum(actions.slice(0, MAX_BUTTONS), ({ label }) => label.length) <= MAX_BUTTON_CHARACTERS ? MAX_BUTTONS : 1
  return <ActionBar actions={actions.slice(0, buttonCount)} more={actions.slice(buttonCount)} />
}
