import { sum } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { ProtocolCommand } from '../../../protocols/custom/runtime/types.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { choiceField } from '../../../ui/controls/actionFields.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { FaultActions } from '../../../ui/controls/FaultActions.tsx'
import { MoreActionsMenu } from '../../../ui/menus/MoreActionsMenu.tsx'
import { ActionBar, NetworkPartitionForm, PARTITION_FORM_LABEL } from '../../../ui/stage/ActionBar.tsx'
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
  const createNodeForm = (label: string, nodes: readonly string[], action: { do: string; name?: string }) => ({
    label,
    element:
      nodes.length === 0 ? (
        <Button key={action.do + action.name} disabled>
          {label}
        </Button>
      ) : (
        <ActionForm
          key={action.do + action.name}
          label={label}
          fields={[choiceField('node', 'Node', nodes)]}
          onSubmit={action}
        />
      ),
  })
  const createCommand = ({ name, nodes }: ProtocolCommand) => {
    const label = truncateLabel(formatCommandLabel(name), MAX_LABEL_CHARACTERS)
    const available = nodes.filter((node) => up.includes(node))
    const [node] = available
    if (nodes.length > 1 || node === undefined) return createNodeForm(label, available, { do: 'command', name })
    const run = () => performAction({ do: 'command', node, name })
    return {
      label,
      element: (
        <Button key={`command${name}`} title={`Run the command ${name} on node ${node}`} onClick={run}>
          {label}
        </Button>
      ),
    }
  }
  const partition = (
    <NetworkPartitionForm
      key="partition"
      world={frame}
      prompt="Nodes on one side of the partition"
      initialSide={module.nodes.slice(0, 1)}
    />
  )
  const createFault = (label: string, nodes: readonly string[], verb: string) => ({
    label,
    element: <FaultActions key={verb}>{createNodeForm(label, nodes, { do: verb }).element}</FaultActions>,
  })
  const actions = [
    ...module.commands.map(createCommand),
    createFault('Crash a node', up, 'crash'),
    createFault('Recover a node', down, 'recover'),
    { label: PARTITION_FORM_LABEL, element: partition },
  ]
  const buttonCount =
    sum(actions.slice(0, MAX_BUTTONS), ({ label }) => label.length) <= MAX_BUTTON_CHARACTERS ? MAX_BUTTONS : 1
  const elements = actions.map(({ element }) => element)
  return (
    <ActionBar>
      {elements.slice(0, buttonCount)}
      <MoreActionsMenu>{elements.slice(buttonCount)}</MoreActionsMenu>
    </ActionBar>
  )
}
