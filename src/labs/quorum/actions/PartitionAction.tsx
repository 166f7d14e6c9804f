import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { partitionNodes } from '../../../store/session/partitionNodes.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { ActionForm } from '../../../ui/controls/ActionForm.tsx'
import { Button } from '../../../ui/controls/Button.tsx'
import { usePartitionGesture } from './usePartitionGesture.ts'

/**
 * Splits the network in two, using a form or a line drawn across the figure. During a partition, shows a button that
 * heals it.
 */
export function QuorumPartitionAction({
  frame,
  config,
  open,
  onOpenChange,
}: {
  frame: Frame<unknown>
  config: QuorumConfig
  open: boolean
  onOpenChange(open: boolean): void
}) {
  const { armed, arm } = usePartitionGesture()
  if (frame.networkPartition !== undefined)
    return (
      <Button
        title="End the partition, so that all nodes can communicate again"
        onClick={() => performAction({ do: 'heal' })}
      >
        Heal the network
      </Button>
    )
  const all = frame.addresses as readonly QuorumNodeName[]
  const half = config.nodes.slice(Math.ceil(config.nodes.length / 2))
  return (
    <ActionForm
      // Drawing a line closes the form. The form must stay closed after the partition has healed.
      open={open && armed}
      onOpenChange={(on) => {
        onOpenChange(on)
        arm(on)
      }}
      label="Partition the network"
      submitLabel={() => 'Partition'}
      fields={[
        {
          name: 'side',
          label: 'Select the nodes on one side of the partition, or draw a line between nodes',
          kind: 'set',
          options: all,
          initial: half.join(','),
        },
      ]}
      onSubmit={({ side }) => partitionNodes(all, side)}
    />
  )
}
