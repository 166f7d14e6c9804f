import { type ReactNode, use, useState } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { performNetworkPartition } from '../../store/session/partitionNodes.ts'
import { performAction } from '../../store/session/performAction.ts'
import { ActionForm, type ActionFormProps } from '../controls/ActionForm.tsx'
import { checkboxesField } from '../controls/actionFields.ts'
import { Button } from '../controls/Button.tsx'
import { ExpandedActionFormContext } from '../controls/openActionForm.ts'
import { NodeMenusInStackLayerContext } from './stackLayerContext.ts'
import { type FigureToggle, PhoneViewMenu } from './ViewMenu.tsx'

interface ActionBarProps {
  toggles: readonly FigureToggle[]
  className: string | undefined
  children: ReactNode
}

/**
 * A lab's action buttons and forms. On a phone, the View menu follows them. If the figure shows one system of a run
 * that combines several systems, the lab's actions do not apply, and only the View menu is shown.
 */
export function ActionBar({ toggles, className, children }: ActionBarProps) {
  const openForm = useState<string>()
  if (use(NodeMenusInStackLayerContext)) return <PhoneViewMenu toggles={toggles} />
  return (
    <div className={className}>
      <ExpandedActionFormContext value={openForm}>{children}</ExpandedActionFormContext>
      <PhoneViewMenu toggles={toggles} />
    </div>
  )
}

export const PARTITION_FORM_LABEL = 'Partition the network'

/** A form that splits the network in two. During a partition, a button that heals the network replaces it. */
export function NetworkPartitionForm({
  world,
  prompt,
  initialSide,
  healHint,
  ...form
}: {
  world: World
  /** The label of the list of nodes. */
  prompt: string
  initialSide: readonly (Address | undefined)[]
  healHint?: string
} & Pick<ActionFormProps, 'open' | 'onOpenChange' | 'submitLabel'>) {
  return world.networkPartition ? (
    <Button title={healHint} onClick={() => performAction({ do: 'heal' })}>
      Heal the network
    </Button>
  ) : (
    <ActionForm
      {...form}
      label={PARTITION_FORM_LABEL}
      fields={[checkboxesField('side', prompt, world.addresses.map(String), initialSide.join(','))]}
      onSubmit={({ side }) => performNetworkPartition(world.addresses, side)}
    />
  )
}
