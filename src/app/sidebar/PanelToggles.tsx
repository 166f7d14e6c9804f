import { CircleCheck, Code, type LucideIcon, Table2, Waypoints } from 'lucide-react'
import { memo } from 'react'
import { findById } from '../../engine/text/collections.ts'
import { useIsInPredictMode } from '../../features/predict/quizControls.ts'
import { closePanel } from '../../store/panel.ts'
import { closeOpenedStep } from '../../store/player/openedStep.ts'
import { usePreferences } from '../../store/preferences.ts'
import { chooseSidePane, type SidePanelToggle, toggleOfPane } from '../../store/sidebar.ts'
import { closeSummary } from '../../store/summary.ts'
import { useIsNodeSelected } from '../../store/view.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { useViolationCount } from './invariantReports.tsx'
import styles from './PanelToggles.module.css'

const TOGGLES: readonly (readonly [id: SidePanelToggle | 'Messages', label: string, Icon: LucideIcon])[] = [
  ['Code', 'Code', Code],
  ['State', 'State', Table2],
  ['Messages', 'Messages', Waypoints],
  ['Checks', 'Invariants', CircleCheck],
]

interface Props {
  readonly panes: readonly SidebarPane[]
  readonly open: SidebarPane | undefined
  readonly showsMessages: boolean
  /** Whether the page has space for only one of the side panel and Messages. */
  readonly hasOnePanel: boolean
}

/** The buttons that open and close the panels. */
export const PanelToggles = memo(function PanelToggles({ panes, open, showsMessages, hasOnePanel }: Props) {
  // The panes would reveal the answer to a Predict question.
  const isPredicting = useIsInPredictMode()
  const hasSelection = useIsNodeSelected()
  return (
    <div className={styles.toggles} role="group" aria-label="Panels">
      {TOGGLES.map(([id, label, Icon]) => {
        const tabs = panes.filter((item) => toggleOfPane(item.id) === id)
        const pane = findById(tabs, 'Beliefs') ?? tabs.find((item) => hasSelection && item.id === 'State') ?? tabs[0]
        if (id !== 'Messages' && pane === undefined) return null
        const isOpen = pane ? open !== undefined && toggleOfPane(open.id) === id : showsMessages
        const toggle = () => {
          closeOpenedStep()
          if (pane === undefined) closeSummary()
          if (pane === undefined || hasOnePanel) usePreferences.setState({ showsMessages: !pane && !isOpen })
          if (pane === undefined && (!hasOnePanel || isOpen)) return
          closePanel()
          chooseSidePane(pane && !isOpen ? pane.id : 'closed')
        }
        return (
          <button
            key={id}
            type="button"
            aria-pressed={isOpen}
            disabled={isPredicting}
            onClick={toggle}
            data-toggle={id}
          >
            <Icon size={16} />
            <span className={styles.label}>{label}</span>
            {id === 'Checks' && <ViolationCount />}
          </button>
        )
      })}
    </div>
  )
})

function ViolationCount() {
  const count = useViolationCount()
  return (
    count > 0 && (
      <span className={styles.badge}>
        {count}
        <span className="visually-hidden"> violated</span>
      </span>
    )
  )
}
