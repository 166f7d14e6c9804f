import { type ReactNode, use, useEffect, useRef, useState } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import { registerSearchableCommands } from '../../store/searchableCommands.ts'
import { performNetworkPartition } from '../../store/session/partitionNodes.ts'
import { performAction } from '../../store/session/performAction.ts'
import { ActionForm, type ActionFormProps } from '../controls/ActionForm.tsx'
import { checkboxesField } from '../controls/actionFields.ts'
import { Button } from '../controls/Button.tsx'
import { FaultActions } from '../controls/FaultActions.tsx'
import { ExpandedActionFormContext } from '../controls/openActionForm.ts'
import { ActionsMenu, useHasSingleActionsMenu } from '../menus/MoreActionsMenu.tsx'
import { findButtonsByLabel } from '../menus/useSearchableMenu.ts'
import styles from './ActionBar.module.css'
import { FigureViewSwitchContext } from './runPageActions.ts'
import { NodeMenusInStackLayerContext } from './stackLayerContext.ts'

interface ActionBarProps {
  readonly children: ReactNode
  /** The buttons that continue the run or open its code. They come first, and stay outside the menu on a phone. */
  readonly primaryActions?: ReactNode
  readonly layerActions?: ReactNode
}

/**
 * A lab's action buttons and forms, which end with a `MoreActionsMenu`. If the figure shows one system of a run that
 * combines several systems, the lab's actions do not apply, and only `layerActions` are shown.
 */
export function ActionBar({ children, primaryActions, layerActions }: ActionBarProps) {
  const openForm = useState<string>()
  const isLayer = use(NodeMenusInStackLayerContext)
  const hasSingleMenu = useHasSingleActionsMenu()
  const viewSwitch = use(FigureViewSwitchContext)
  const actions = (
    <>
      {viewSwitch && (
        <div className={styles.views} data-views>
          {viewSwitch}
        </div>
      )}
      {isLayer ? layerActions : children}
    </>
  )
  const bar = useRef<HTMLDivElement>(null)
  useEffect(
    () =>
      registerSearchableCommands(() =>
        [...findButtonsByLabel(bar.current, ':scope > button, :scope > * > [role="group"] > button')].map(
          ([title, button]) => ({
            title,
            group: 'actions',
            // The search must have closed and returned the focus first.
            run: () => requestAnimationFrame(() => button.click()),
          }),
        ),
      ),
    [],
  )
  if (isLayer && !viewSwitch && !layerActions) return null
  return (
    <div ref={bar} className={styles.bar}>
      {!isLayer && primaryActions}
      <ExpandedActionFormContext value={openForm}>
        {hasSingleMenu ? <ActionsMenu label="Actions">{actions}</ActionsMenu> : actions}
      </ExpandedActionFormContext>
    </div>
  )
}

export const PARTITION_FORM_LABEL = 'Partition'

/** A form that splits the network in two. During a partition, a button that heals the network replaces it. */
export function NetworkPartitionForm({
  world,
  prompt,
  initialSide,
  healHint,
  hasShortLabels = false,
  ...form
}: {
  world: World
  /** The label of the list of nodes. */
  prompt: string
  initialSide: readonly (Address | undefined)[]
  healHint?: string
  /** Set this beside the narration, where long labels would wrap. */
  hasShortLabels?: boolean
} & Pick<ActionFormProps, 'open' | 'onOpenChange' | 'submitLabel'>) {
  return (
    <FaultActions>
      {world.networkPartition ? (
        <Button title={healHint} onClick={() => performAction({ do: 'heal' })}>
          {hasShortLabels ? 'Heal' : 'Heal the network'}
        </Button>
      ) : (
        <ActionForm
          {...form}
          label={PARTITION_FORM_LABEL}
          fields={[checkboxesField('side', prompt, world.addresses.map(String), initialSide.join(','))]}
          onSubmit={({ side }) => performNetworkPartition(world.addresses, side)}
        />
      )}
    </FaultActions>
  )
}
