import { use } from 'react'
import type { Pane } from '../../labs/lab.ts'
import { labs } from '../../labs/registry.ts'
import { useSession } from '../../store/session.ts'
import { useSidebar } from '../../store/sidebar.ts'
import { useListedLab } from '../labParts.ts'
import { ViewsContext } from '../viewsContext.ts'
import { FEATURES } from './features.ts'
import styles from './TryIt.module.css'

export const TRY_IT: Pane = { id: 'TryIt', label: 'Try it', Content: TryIt, kind: 'state' }

/** The ways to experiment with a run. Each entry goes to a suitable step and starts its feature. */
function TryIt() {
  // Planning searches the run, so it happens only while the tab is open.
  const isOpen = useSidebar(({ tab }) => tab === 'try')
  const opened = useSession((session) => (isOpen ? session.opened : undefined))
  const views = use(ViewsContext)
  const scenarios = useListedLab(labs.find(({ id }) => id === opened?.scenario.lab))?.scenarios ?? []
  if (opened === undefined || views === undefined) return null
  return (
    <ul className={styles.features} aria-label="Try it">
      {FEATURES.map(({ id, title, description, Icon, plan: planFor }) => {
        const plan = planFor({ opened, views, scenarios })
        return (
          plan && (
            <li key={id}>
              <button
                type="button"
                aria-disabled={'obstacle' in plan}
                onClick={'start' in plan ? plan.start : undefined}
                data-try={id}
              >
                <Icon size={19} aria-hidden="true" />
                <b>{title}</b> <span>{'obstacle' in plan ? plan.obstacle : description}</span>
              </button>
            </li>
          )
        )
      })}
    </ul>
  )
}
