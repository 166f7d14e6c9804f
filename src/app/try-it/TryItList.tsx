import { use } from 'react'
import { useLoadedRun } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { ActionsMenu } from '../../ui/menus/MoreActionsMenu.tsx'
import { LabContext } from '../run-page/labContext.ts'
import { buildTryItEntry } from './planTryItEntry.ts'
import styles from './TryItList.module.css'
import { TRY_IT_FEATURES } from './tryItFeatures.ts'

/** The entries of the More menu that all labs share. Each entry goes to a suitable step and starts its feature. */
export function TryItList() {
  const opened = useLoadedRun()
  const lab = use(LabContext)
  if (opened === undefined || lab === undefined) return null
  const renderEntries = (areTools: boolean) =>
    TRY_IT_FEATURES.filter(({ changesRun = false }) => changesRun !== areTools).map((feature) => {
      const entry = buildTryItEntry(feature, { ...lab, opened })
      // An action explains itself, unless it cannot start or opens another scenario.
      const hasDescription = areTools || entry?.description !== feature.description
      return (
        entry && (
          <Button
            key={feature.id}
            className={styles.entry}
            aria-disabled={entry.start === undefined}
            onClick={entry.start}
            data-try={feature.id}
          >
            <b>{feature.title}</b> {hasDescription && <small>{entry.description}</small>}
          </Button>
        )
      )
    })
  return (
    <>
      {renderEntries(false)}
      <ActionsMenu label="Tools">{renderEntries(true)}</ActionsMenu>
    </>
  )
}
