import { useState } from 'react'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { usePlayer } from '../../store/player/player.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { Dialog } from '../dialogs/Dialog.tsx'
import { createStandaloneHtml } from '../standalone/standaloneRun.ts'
import {
  captureAnimationFrames,
  captureKeyStepsForExport,
  MAX_EXPORT_FRAMES,
  selectAnimationSteps,
} from './captureSteps.ts'
import styles from './ExportDialog.module.css'
import type { ProgressReporter } from './progressReporter.ts'
import { rasterizeText } from './rasterizeText.ts'
import { scenarioWithShownKeySteps } from './shownKeySteps.ts'
import { captureStageImage, encodePng } from './stageImage.ts'
import { exportTrace } from './trace.ts'
import { type ExportFileType, ExportStatus, PPTX_FILE_TYPE, useFileExport } from './useFileExport.tsx'

interface ExportFormat extends ExportFileType {
  readonly label: string
  make: (opened: LoadedRun, progress: ProgressReporter) => Promise<readonly BlobPart[]>
}

const HTML_FORMAT: ExportFormat = {
  label: 'HTML file',
  extension: 'html',
  type: 'text/html',
  make: async (opened) => [
    createStandaloneHtml(
      await loadPlayer(),
      scenarioWithShownKeySteps(opened),
      opened.cursor,
      usePlayer.getState().steppingMode,
    ),
  ],
}

async function loadPlayer(): Promise<string> {
  const response = await fetch('player.html').catch(() => undefined)
  if (!response?.ok) throw new Error('the player could not be loaded. Check your connection, then try again.')
  return response.text()
}

const IMAGE_FORMATS: readonly ExportFormat[] = [
  {
    label: 'SVG',
    extension: 'svg',
    type: 'image/svg+xml',
    make: async ({ scenario }) => [(await captureStageImage(scenario.title, true)).svg],
  },
  {
    label: 'PNG',
    extension: 'png',
    type: 'image/png',
    make: async ({ scenario }) => [await encodePng(await captureStageImage(scenario.title, true))],
  },
]

const KEY_STEP_FORMATS: readonly ExportFormat[] = [
  {
    label: 'PowerPoint',
    ...PPTX_FILE_TYPE,
    make: async (opened, progress) => {
      const [{ createSlideDeck }, pages] = await Promise.all([
        import('./slides.ts'),
        captureKeyStepsForExport(opened, progress),
      ])
      return [await createSlideDeck(opened.scenario.title, pages)]
    },
  },
  {
    label: 'PDF',
    extension: 'pdf',
    type: 'application/pdf',
    make: async (opened, progress) => {
      const [{ createHandoutPdf }, pages] = await Promise.all([
        import('./handout.ts'),
        captureKeyStepsForExport(opened, progress),
      ])
      return [await createHandoutPdf(opened.scenario.title, pages, rasterizeText)]
    },
  },
]

const gifFormat = (from: number, to: number): ExportFormat => ({
  label: 'GIF',
  extension: 'gif',
  type: 'image/gif',
  make: async (opened, progress) => {
    const { encodeGif } = await import('./gif.ts')
    const steps = selectAnimationSteps(getVisibleRun() ?? opened, Math.min(from, to), Math.max(from, to))
    return [await encodeGif(captureAnimationFrames(opened, steps, progress), steps.length)]
  },
})

const TRACE_FORMAT: ExportFormat = {
  label: 'JSON Lines',
  extension: 'jsonl',
  type: 'application/jsonl',
  make: ({ protocol, tree, branch, length }, progress) =>
    exportTrace(protocol, tree.branch(branch).scenario, length, progress),
}

/** A dialog that exports the current run as an HTML file, image, slide deck, handout, animation or trace. */
export function ExportDialog() {
  const opened = useSession((session) => session.opened)
  const fileExport = useFileExport()
  const [from, setFrom] = useState(0)
  const [to, setTo] = useState(opened?.length ?? 0)
  if (opened === undefined) return null
  const stepField = (label: string, value: number, set: (step: number) => void) => (
    <label>
      {label}{' '}
      <input
        type="number"
        min={0}
        max={opened.length}
        value={value}
        onChange={({ target }) => set(Math.max(0, Math.min(opened.length, Math.floor(target.valueAsNumber) || 0)))}
      />
    </label>
  )
  const buttons = (kinds: readonly ExportFormat[]) =>
    kinds.map((kind) => (
      <Button
        key={kind.label}
        data-export={kind.extension}
        disabled={fileExport.fraction !== undefined}
        onClick={() => void fileExport.make(kind, opened.scenario.title, (progress) => kind.make(opened, progress))}
      >
        {kind.label}
      </Button>
    ))
  return (
    <Dialog title="Export">
      <dl className={styles.kinds}>
        <dt>
          Interactive run <small>A single file that works offline</small>
        </dt>
        <dd>{buttons([HTML_FORMAT])}</dd>
        <dt>Image of the current step</dt>
        <dd>{buttons(IMAGE_FORMATS)}</dd>
        <dt>
          Key steps, one per page <small>Headline, figure and question. Slides include speaker notes.</small>
        </dt>
        <dd>{buttons(KEY_STEP_FORMATS)}</dd>
        <dt>
          Animation <small>Up to {MAX_EXPORT_FRAMES} steps, one per second</small>
        </dt>
        <dd>
          {stepField('From step', from, setFrom)}
          {stepField('to', to, setTo)}
          {buttons([gifFormat(from, to)])}
        </dd>
        <dt>
          Trace of all steps <small>Same output as the command “clusterscope trace”</small>
        </dt>
        <dd>{buttons([TRACE_FORMAT])}</dd>
      </dl>
      <ExportStatus {...fileExport} />
    </Dialog>
  )
}
