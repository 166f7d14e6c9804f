import { type ReactElement, useState } from 'react'
import type { ExerciseType, ProblemFieldTexts, SolvedProblem } from '../../../problems/definition.ts'
import { formatProblemExportTitle } from '../../../problems/export/variants.ts'
import { toOwnPracticeProblem } from '../../../problems/ownProblem.ts'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { ExportChoices } from '../../export/ExportChoices.tsx'
import { createExportChoicesOfProblem } from '../export/problemExportChoices.ts'
import styles from './OwnProblem.module.css'
import { OwnProblemTaskFields } from './OwnProblemTaskFields.tsx'
import { createOwnProblem, type TaskChoices } from './ownProblemDraft.ts'

interface Props {
  readonly type: ExerciseType
  readonly values: ProblemFieldTexts
  readonly problem: SolvedProblem
  onClose(): void
}

/** Exports one problem with own values as a worksheet or a quiz. */
export function OwnProblemExportDialog({ type, values, problem, onClose }: Props): ReactElement {
  const [choices, setChoices] = useState<TaskChoices>({})
  const own = createOwnProblem(values, problem, choices)
  const exported = toOwnPracticeProblem(type.id, problem, own.ok ? own.value : { values })
  return (
    <Dialog title="Export this problem" className={styles.dialog} onClose={onClose}>
      <ExportChoices
        title={formatProblemExportTitle([type])}
        choices={createExportChoicesOfProblem({ type, problems: [exported] })}
        isDisabled={!own.ok}
      >
        <div className={styles.form}>
          <OwnProblemTaskFields problem={problem} choices={choices} onChange={setChoices} />
          <p className={styles.error} aria-live="polite">
            {!own.ok && own.error}
          </p>
        </div>
      </ExportChoices>
    </Dialog>
  )
}
