import { use, useMemo, useState } from 'react'
import { ExpandedActionFormContext } from '../controls/openActionForm.ts'
import type { ActionEntries } from '../menus/actionEntries.ts'
import { ActionList, useHasSingleActionsMenu, useMoreMenuEntry } from '../menus/MoreActionsMenu.tsx'
import styles from './ActionBar.module.css'
import { FigureViewSwitchContext } from './runPageActions.ts'
import { NodeMenusInStackLayerContext } from './stackLayerContext.ts'

interface ActionBarProps {
  /** The actions that continue the run or open its code. They come first, and stay outside the menu on a phone. */
  readonly primary?: ActionEntries
  readonly actions?: ActionEntries
  /** The lab's entries of the More menu. If omitted, the bar has no such menu. */
  readonly more?: ActionEntries
  /** Replaces all other actions if the figure shows one system of a run that combines several systems. */
  readonly layerActions?: ActionEntries
}

/** Shows a lab's actions as a bar, as one menu on a phone, or in the "What if…" list. */
export function ActionBar({ primary, actions, more, layerActions }: ActionBarProps) {
  const [openLabel, setOpenLabel] = useState<string>()
  const openForm = useMemo(() => [openLabel, setOpenLabel] as const, [openLabel])
  const isLayer = use(NodeMenusInStackLayerContext)
  const hasSingleMenu = useHasSingleActionsMenu()
  const viewSwitch = use(FigureViewSwitchContext)
  const moreMenu = useMoreMenuEntry(more)
  const views = useMemo(
    () =>
      viewSwitch && (
        <div className={styles.views} data-views>
          {viewSwitch}
        </div>
      ),
    [viewSwitch],
  )
  if (isLayer && !viewSwitch && !layerActions) return null
  const entries = [{ element: views }, isLayer ? layerActions : [actions, more !== undefined && moreMenu]]
  return (
    <div className={styles.bar}>
      <ExpandedActionFormContext value={openForm}>
        <ActionList entries={[!isLayer && primary, hasSingleMenu ? { label: 'Actions', entries } : entries]} />
      </ExpandedActionFormContext>
    </div>
  )
}
