import { QUIZ_FORMATS, type QuizFormatName } from '../../../problems/export/quizFormats.ts'
import {
  generateProblemVariants,
  type ProblemVariants,
  type ProblemVariantsRequest,
} from '../../../problems/export/variants.ts'
import type { ExportChoice } from '../../export/ExportChoices.tsx'
import type { ExportFormat } from '../../export/exportFormats.ts'
import type { ProgressReporter } from '../../export/progressReporter.ts'
import { printWorksheet } from './printWorksheet.ts'

/** Returns the row of the export dialog for one format. */
export function createProblemExportChoice(format: QuizFormatName, request: ProblemVariantsRequest): ExportChoice {
  const { extension, mediaType, write } = QUIZ_FORMATS[format]
  const generate = (progress: ProgressReporter): Promise<ProblemVariants[]> =>
    generateProblemVariants(request, progress.report)
  const createDownload = (label: string): ExportFormat => ({
    label,
    extension,
    type: mediaType,
    make: async (progress) => [write(await generate(progress))],
  })
  if (format === 'moodle') {
    const hint = 'Import the file into a question bank. Each part of an answer is worth one point.'
    return { name: 'Moodle XML', hint, formats: [createDownload('Download XML')] }
  }
  if (format === 'qti') {
    const hint = 'A quiz that gives each student a random variant. Only a completely correct answer gets the point.'
    return { name: 'QTI 1.2', hint, formats: [createDownload('Download zip')] }
  }
  const print: ExportFormat = {
    label: 'Print or save as PDF',
    extension: 'pdf',
    type: 'application/pdf',
    make: async (progress) => {
      await printWorksheet(await generate(progress))
      return undefined
    },
  }
  return {
    name: 'Worksheet',
    hint: 'The answer key starts on a new page.',
    formats: [print, createDownload('Download HTML')],
  }
}
