import { type ReactElement, useId, useState } from 'react'
import { findById } from '../../../engine/text/collections.ts'
import { parsePastedInteger } from '../../../engine/text/pastedList.ts'
import {
  chooseSecretSeed,
  formatProblemExportTitle,
  MAX_PROBLEM_EXPORT_SEED,
  maxVariantsPerProblemType,
} from '../../../problems/export/variants.ts'
import { PROBLEM_TYPES } from '../../../problems/problemTypes.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import fieldStyles from '../../../ui/controls/Field.module.css'
import { LabeledSelect } from '../../../ui/controls/LabeledSelect.tsx'
import { SegmentedControl } from '../../../ui/controls/SegmentedControl.tsx'
import { Dialog } from '../../dialogs/Dialog.tsx'
import { ExportChoices } from '../../export/ExportChoices.tsx'
import { readLastWorksheet, saveLastWorksheet } from './lastWorksheet.ts'
import styles from './ProblemExportDialog.module.css'
import { createProblemExportChoices } from './problemExportChoices.ts'

const FORMAT_LABELS = { html: 'Worksheet', moodle: 'Moodle XML', qti: 'QTI' } as const

const TYPE_LABELS = {
  all: `All ${PROBLEM_TYPES.length} types`,
  ...Object.fromEntries(PROBLEM_TYPES.map(({ id, topic, title }) => [id, `${topic}: ${title}`])),
} as Readonly<Record<string, string>>

/** A dialog that exports variants of one problem type, or of all types. */
export function ProblemExportDialog(): ReactElement {
  const [format, setFormat] = useState<keyof typeof FORMAT_LABELS>('html')
  const [last] = useState(readLastWorksheet)
  const [typeId, setTypeId] = useState(last?.typeId ?? 'all')
  const [countText, setCountText] = useState(last?.countText ?? '10')
  const worksheetSeed = useState(() => last?.seedText ?? String(chooseSecretSeed()))
  // A quiz has its own seed, because students can read the seed of a worksheet.
  const quizSeed = useState(() => String(chooseSecretSeed()))
  const [seedText, setSeedText] = format === 'html' ? worksheetSeed : quizSeed
  const openType = findById(PROBLEM_TYPES, typeId)
  const types = openType ? [openType] : PROBLEM_TYPES
  const count = parseInteger(countText, 1, maxVariantsPerProblemType(types.length))
  const firstSeed = parseInteger(seedText, 0, MAX_PROBLEM_EXPORT_SEED)
  return (
    <Dialog title="Export problems">
      <ExportChoices
        title={formatProblemExportTitle(types)}
        choices={createProblemExportChoices(format, { types, count: count.value, firstSeed: firstSeed.value }, () =>
          saveLastWorksheet({ typeId, countText, seedText }),
        )}
        isDisabled={count.error !== undefined || firstSeed.error !== undefined}
      >
        <div className={styles.fields}>
          <div className={styles.types}>
            <SegmentedControl<typeof format>
              label="Format"
              options={FORMAT_LABELS}
              value={format}
              onChange={setFormat}
            />
          </div>
          <LabeledSelect label="Problem type" options={TYPE_LABELS} value={typeId} onChange={setTypeId} />
          <IntegerField
            label="Number of variants"
            help="Variants ask the same question with different values."
            text={countText}
            error={count.error}
            onChange={setCountText}
          />
          <IntegerField
            label="First seed"
            help={
              format === 'html' && seedText === last?.seedText
                ? 'This is the seed of your last worksheet, so that its answer key fits.'
                : format === 'html'
                  ? 'The same seed always gives the same problems. Both sheets show it, and it leads to the answers.'
                  : 'The same seed always gives the same problems. The default is random, so that students cannot guess it.'
            }
            text={seedText}
            error={firstSeed.error}
            onChange={setSeedText}
          />
          <Button className={styles.newSeed} onClick={() => setSeedText(String(chooseSecretSeed()))}>
            New seed
          </Button>
        </div>
      </ExportChoices>
    </Dialog>
  )
}

function parseInteger(text: string, min: number, max: number): { value: number; error?: string } {
  const parsed = parsePastedInteger(text, { min, max })
  return parsed.ok ? parsed : { value: min, error: `Enter a whole number from ${min} to ${max}.` }
}

interface IntegerFieldProps {
  readonly label: string
  readonly help: string
  readonly text: string
  readonly error: string | undefined
  readonly onChange: (text: string) => void
}

function IntegerField({ label, help, text, error, onChange }: IntegerFieldProps): ReactElement {
  const id = useId()
  return (
    <div className={fieldStyles.field}>
      <label htmlFor={id}>{label}</label>
      <input
        id={id}
        type="text"
        inputMode="numeric"
        value={text}
        aria-invalid={error !== undefined}
        aria-describedby={`${id}-help`}
        onChange={({ target }) => onChange(target.value)}
      />
      <p id={`${id}-help`} className={error ? fieldStyles.error : fieldStyles.help} aria-live="polite">
        {error ?? help}
      </p>
    </div>
  )
}
