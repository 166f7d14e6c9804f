import { CircleCheck, Code, type LucideIcon, Table2, Waypoints } from 'lucide-react'
import { memo, type Ref } from 'react'
import { useIsInPredictMode } from '../../features/predict/quizControls.ts'
import { closePanel } from '../../store/panel.ts'
import { usePreferences } from '../../store/preferences.ts'
import { chooseSidePane, type SidePanelToggle, toggleOfPane } from '../../store/sidebar.ts'
import { useIsNodeSelected } from '../../store/view.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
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
  /** Receives the element in which the number of violated invariants is rendered. */
  readonly badgeRef: Ref<HTMLSpanElement>
}

/** The buttons that open and close the side panel and the Messages drawer. */
export const PanelToggles = memo(function PanelToggles({ panes, open, badgeRef }: Props) {
  const showsMessages = usePreferences((preferences) => preferences.showsMessages)
  // The panes would reveal the answer to a Predict question.
  const isPredicting = useIsInPredictMode()
  const hasSelection = useIsNodeSelected()
  return (
    <div className={styles.toggles} role="group" aria-label="Panels">
      {TOGGLES.map(([id, label, Icon]) => {
        const tabs = panes.filter((item) => toggleOfPane(item.id) === id)
        const pane = tabs.find((item) => hasSelection && item.id === 'State') ?? tabs[0]
        if (id !== 'Messages' && pane === undefined) return null
        const isOpen = pane ? open !== undefined && toggleOfPane(open.id) === id : showsMessages
        const toggle = () => {
          if (pane === undefined) usePreferences.setState({ showsMessages: !isOpen })
          else {
            closePanel()
            chooseSidePane(isOpen ? 'closed' : pane.id)
          }
        }
        return (
          <button
            key={id}
            type="button"
            aria-pressed={isOpen}
            disabled={isPredicting && pane !== undefined}
            onClick={toggle}
            data-toggle={id}
          >
            <Icon size={16} />
            <span className={styles.label}>{label}</span>
            {id === 'Checks' && <span ref={badgeRef} className={styles.badge} />}
          </button>
        )
      })}
    </div>
  )
})
