import type { ReactElement } from 'react'
import { useLoadedRun } from '../../store/session/session.ts'
import { useView } from '../../store/view.ts'
import { Dialog } from '../dialogs/Dialog.tsx'
import { NonRunPageExportChoices } from './NonRunPageExportChoices.tsx'
import { RunExportChoices } from './RunExportChoices.tsx'

/** A dialog that exports the run or page that is on screen. */
export function ExportDialog(): ReactElement {
  const opened = useLoadedRun()
  const isPage = useView((view) => view.page !== undefined)
  return (
    <Dialog title="Export">
      {isPage ? <NonRunPageExportChoices /> : opened && <RunExportChoices opened={opened} />}
    </Dialog>
  )
}
