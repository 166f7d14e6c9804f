import { use } from 'react'
import { useLoadedRun } from '../../store/session/session.ts'
import { LabContext } from '../run-page/labContext.ts'
import { buildTryItEntry } from './planTryItEntry.ts'
import styles from './TryItList.module.css'
import { TRY_IT_FEATURES } from './tryItFeatures.ts'

/** Lists the experiments that the user can try on a run. Each entry goes to a suitable step and starts its feature. */
export function TryItList() {
  const opened = useLoadedRun()
  const lab = use(LabContext)
  if (opened === undefined || lab === undefined) return null
  return (
    <div className={styles.features}>
      <h2>Try it</h2>
      <ul aria-label="Try it">
        {TRY_IT_FEATURES.map((feature) => {
          const { id, title, Icon } = feature
          const entry = buildTryItEntry(feature, { ...lab, opened })
          return (
            entry && (
              <li key={id}>
                <button type="button" aria-disabled={entry.start === undefined} onClick={entry.start} data-try={id}>
                  <Icon size={17} />
                  <b>{title}</b> <span>{entry.description}</span>
                </button>
              </li>
            )
          )
        })}
      </ul>
    </div>
  )
}
