import type { ActionEntries } from '../../ui/menus/actionEntries.ts'
import type { TryItTabInputs } from '../../ui/tryIt.ts'
import { buildTryItEntry } from './planTryItEntry.ts'
import styles from './tryItActions.module.css'
import { TRY_IT_FEATURES } from './tryItFeatures.ts'

/** The entries of the More menu that all labs share. Each entry goes to a suitable step and starts its feature. */
export function listTryItActions(context: TryItTabInputs): ActionEntries {
  const listEntries = (areTools: boolean): ActionEntries =>
    TRY_IT_FEATURES.filter(({ changesRun = false }) => changesRun !== areTools).map((feature) => {
      const entry = buildTryItEntry(feature, context)
      if (entry === undefined) return undefined
      // An action explains itself, unless it cannot start or opens another scenario.
      const hasDescription = areTools || entry.description !== feature.description
      const children = (
        <>
          <b>{feature.title}</b> {hasDescription && <small>{entry.description}</small>}
        </>
      )
      return {
        label: feature.title,
        run: entry.start,
        button: { children, className: styles.entry, 'aria-disabled': !entry.start, 'data-try': feature.id },
      }
    })
  return [listEntries(false), { label: 'Tools', entries: listEntries(true) }]
}
