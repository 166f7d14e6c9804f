import { create } from 'zustand'
import type { QuizFormatName } from '../../../problems/export/quizFormats.ts'
import { useDialogs } from '../../dialogs/dialogStore.ts'

/** The problem type and the format that the problem export dialog offers. */
export const useProblemsToExport = create<{ readonly typeId?: string; readonly format: QuizFormatName }>(() => ({
  format: 'html',
}))

/** Opens the dialog that exports variants of a problem type as a worksheet (`html`), Moodle XML or QTI. */
export function openProblemExport(typeId: string, format: QuizFormatName): void {
  useProblemsToExport.setState({ typeId, format })
  useDialogs.getState().show('export-problems')
}
