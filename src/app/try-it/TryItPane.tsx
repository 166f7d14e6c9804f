import { use } from 'react'
import { useSession } from '../../store/session/session.ts'
import { useSidebar } from '../../store/sidebar.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import { LabContext } from '../run-page/labContext.ts'
import { buildTryItEntry } from './planTryItEntry.ts'
import styles from './TryItPane.module.css'
import { TRY_IT_FEATURES } from './tryItFeatures.ts'

export const TRY_IT_PANE: SidebarPane = { id: 'TryIt', label: 'Try it', Content: TryItPane, kind: 'state' }

/** Lists the experiments that the user can try on a run. Each entry goes to a suitable step and starts its feature. */
function TryItPane() {
  // Building the entries searches the run for suitable steps, which takes time. So do it only while the tab is open.
  const isOpen = useSidebar(({ tab }) => tab === 'try')
  const opened = useSession((session) => (isOpen ? session.opened : undefined))
  const lab = use(LabContext)
  if (opened === undefined || lab === undefined) return null
  return (
    <ul className={styles.features} aria-label="Try it">
      {TRY_IT_FEATURES.map((feature) => {
        const { id, title, Icon } = feature
        const entry = buildTryItEntry(feature, { ...lab, opened })
        return (
          entry && (
            <li key={id}>
              <button type="button" aria-disabled={entry.start === undefined} onClick={entry.start} data-try={id}>
                <Icon size={19} />
                <b>{title}</b> <span>{entry.description}</span>
              </button>
            </li>
          )
        )
      })}
    </ul>
  )
}
