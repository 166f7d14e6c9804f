import { type ReactElement, useState } from 'react'
import { withoutNotesInScenario } from '../../engine/scenario/speakerNotes.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { createShivizLog, MAX_SHIVIZ_STEPS } from '../../narration/shivizLog.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { getPositionWithStepClosed } from '../../store/player/openedStep.ts'
import { testCausesOfMainRun } from '../../store/session/analyzeMainRun.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { handlePasteIntoIntegerField } from '../../ui/controls/pasteHandlers.ts'
import { loadSingleFileHtml } from '../standalone/singleFileHtml.ts'
import { createStandaloneHtml } from '../standalone/standaloneRun.ts'
import {
  captureAnimationFrames,
  captureKeyStepsForExport,
  MAX_EXPORT_FRAMES,
  selectAnimationSteps,
} from './captureSteps.ts'
import { type ExportChoice, ExportChoices } from './ExportChoices.tsx'
import { createImageFormats, createSlideAndHandoutFormats, type ExportFormat } from './exportFormats.ts'
import { SpeakerNotesOptions } from './SpeakerNotesOptions.tsx'
import { prepareScenarioForExport } from './shownKeySteps.ts'
import { captureRunFigureImage } from './stageImage.ts'
import { formatTraceAsJsonLines } from './trace.ts'

const htmlFormat = (opened: LoadedRun): ExportFormat => ({
  label: 'HTML file',
  extension: 'html',
  type: 'text/html',
  make: async () => {
    const { run, mode } = getPositionWithStepClosed(opened)
    await testCausesOfMainRun()
    // The exported run has no speaker view, so it never needs the notes.
    const scenario = withoutNotesInScenario(prepareScenarioForExport(opened))
    return [createStandaloneHtml(await loadSingleFileHtml(), scenario, run.cursor, mode)]
  },
})

const gifFormat = (opened: LoadedRun, from: number, to: number): ExportFormat => ({
  label: 'GIF',
  extension: 'gif',
  type: 'image/gif',
  make: async (progress) => {
    const { encodeGif } = await import('./gif.ts')
    const steps = selectAnimationSteps(getVisibleRun() ?? opened, Math.min(from, to), Math.max(from, to))
    return [await encodeGif(captureAnimationFrames(opened, steps, progress), steps.length)]
  },
})

const traceFormat = ({ protocol, tree, branch, length }: LoadedRun): ExportFormat => ({
  label: 'JSON Lines',
  extension: 'jsonl',
  type: 'application/jsonl',
  make: (progress) => formatTraceAsJsonLines(protocol, tree.branch(branch).scenario, length, progress),
})

const shivizFormat = ({ protocol, tree, branch }: LoadedRun): ExportFormat => ({
  label: 'ShiViz log',
  extension: 'log',
  type: 'text/plain',
  make: async (progress) => {
    await progress.report(0)
    const { text } = createShivizLog(protocol, tree.branch(branch).scenario)
    if (text === undefined) throw new Error('the run has no events yet.')
    return [text]
  },
})

/** The export formats for a run: an HTML file, an image, slides, a handout, an animation, a trace or a log. */
export function RunExportChoices({ opened }: { opened: LoadedRun }): ReactElement {
  const [from, setFrom] = useState(0)
  const [to, setTo] = useState(opened.length)
  const [hasNotes, setHasNotes] = useState(false)
  const { title } = opened.scenario
  const stepField = (label: string, value: number, set: (step: number) => void) => (
    <label>
      {label}{' '}
      <input
        type="number"
        onPaste={handlePasteIntoIntegerField}
        min={0}
        max={opened.length}
        value={value}
        onChange={({ target }) => set(clamp(Math.floor(target.valueAsNumber) || 0, 0, opened.length))}
      />
    </label>
  )
  const documentFormats = createSlideAndHandoutFormats(
    title,
    (progress) => captureKeyStepsForExport(opened, progress),
    hasNotes,
  )
  const choices: readonly ExportChoice[] = [
    { name: 'Interactive run', hint: 'A single file that works offline', formats: [htmlFormat(opened)] },
    { name: 'Image of the current step', formats: createImageFormats(() => captureRunFigureImage(title)) },
    {
      name: 'Main steps',
      hint: `Headline, figure and question, for up to ${MAX_EXPORT_FRAMES} steps`,
      formats: Object.values(documentFormats),
    },
    {
      name: 'Animation',
      hint: `Up to ${MAX_EXPORT_FRAMES} steps, one per second`,
      options: (
        <>
          {stepField('From step', from, setFrom)}
          {stepField('to', to, setTo)}
        </>
      ),
      formats: [gifFormat(opened, from, to)],
    },
    {
      name: 'Trace of all steps',
      hint: 'Same output as the command “clusterscope trace”',
      formats: [traceFormat(opened)],
    },
    {
      name: 'Events with vector timestamps',
      hint: `For the tool ShiViz, up to ${formatWithSeparators(MAX_SHIVIZ_STEPS)} steps`,
      formats: [shivizFormat(opened)],
    },
  ]
  return (
    <ExportChoices title={title} choices={choices}>
      <SpeakerNotesOptions hasNotes={hasNotes} onChange={setHasNotes} />
    </ExportChoices>
  )
}
