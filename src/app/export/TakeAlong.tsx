import { useState } from 'react'
import { getVisibleRun } from '../../store/inside.ts'
import type { OpenRun } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../Dialog.tsx'
import { useDialogs } from '../dialogs.ts'
import { pageWith } from '../player/keptRun.ts'
import { type FileKind, Progress, SLIDES, useMaking } from './making.tsx'
import { paintWords } from './paintWords.ts'
import { pictureOfStage, pngOf } from './picture.ts'
import { withShownKeySteps } from './shownKeySteps.ts'
import styles from './TakeAlong.module.css'
import { traceOf } from './trace.ts'
import { beatPages, framesAt, MOST_FRAMES, stretchOf } from './walk.ts'
import type { Work } from './work.ts'

interface Kind extends FileKind {
  readonly label: string
  make: (opened: OpenRun, work: Work) => Promise<readonly BlobPart[]>
}

const PAGE: Kind = {
  label: 'HTML file',
  extension: 'html',
  type: 'text/html',
  make: async (opened) => [
    pageWith(await loadPlayer(), withShownKeySteps(opened), opened.cursor, usePlayer.getState().steppingMode),
  ],
}

async function loadPlayer(): Promise<string> {
  const answer = await fetch('player.html').catch(() => undefined)
  if (!answer?.ok) throw new Error('the player could not be loaded. Check your connection, then try again.')
  return answer.text()
}

const FRAME: readonly Kind[] = [
  {
    label: 'SVG',
    extension: 'svg',
    type: 'image/svg+xml',
    make: async ({ scenario }) => [(await pictureOfStage(scenario.title, true)).svg],
  },
  {
    label: 'PNG',
    extension: 'png',
    type: 'image/png',
    make: async ({ scenario }) => [await pngOf(await pictureOfStage(scenario.title, true))],
  },
]

const BEATS: readonly Kind[] = [
  {
    label: 'PowerPoint',
    ...SLIDES,
    make: async (opened, work) => {
      const [{ slidesOf }, pages] = await Promise.all([import('./slides.ts'), beatPages(opened, work)])
      return [await slidesOf(opened.scenario.title, pages)]
    },
  },
  {
    label: 'PDF',
    extension: 'pdf',
    type: 'application/pdf',
    make: async (opened, work) => {
      const [{ handoutOf }, pages] = await Promise.all([import('./handout.ts'), beatPages(opened, work)])
      return [await handoutOf(opened.scenario.title, pages, paintWords)]
    },
  },
]

const animation = (from: number, to: number): Kind => ({
  label: 'GIF',
  extension: 'gif',
  type: 'image/gif',
  make: async (opened, work) => {
    const { gifOf } = await import('./gif.ts')
    const steps = stretchOf(getVisibleRun() ?? opened, Math.min(from, to), Math.max(from, to))
    return [await gifOf(framesAt(opened, steps, work), steps.length)]
  },
})

const TRACE: Kind = {
  label: 'JSON Lines',
  extension: 'jsonl',
  type: 'application/jsonl',
  make: ({ protocol, tree, branch, length }, work) => traceOf(protocol, tree.branch(branch).scenario, length, work),
}

/** A dialog that exports the current run as an HTML file, image, slide deck, handout, animation or trace. */
export function TakeAlong() {
  const close = useDialogs((dialogs) => dialogs.close)
  const opened = useSession((session) => session.opened)
  const work = useMaking()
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
  const buttons = (kinds: readonly Kind[]) =>
    kinds.map((kind) => (
      <Button
        key={kind.label}
        data-export={kind.extension}
        disabled={work.share !== undefined}
        onClick={() => void work.make(kind, opened.scenario.title, (work) => kind.make(opened, work))}
      >
        {kind.label}
      </Button>
    ))
  return (
    <Dialog title="Export" onClose={close}>
      <dl className={styles.kinds}>
        <dt>
          Interactive run <small>A single file that works offline</small>
        </dt>
        <dd>{buttons([PAGE])}</dd>
        <dt>Image of the current step</dt>
        <dd>{buttons(FRAME)}</dd>
        <dt>
          Key steps, one per page <small>Headline, figure and question. Slides include speaker notes.</small>
        </dt>
        <dd>{buttons(BEATS)}</dd>
        <dt>
          Animation <small>Up to {MOST_FRAMES} steps, one per second</small>
        </dt>
        <dd>
          {stepField('From step', from, setFrom)}
          {stepField('to', to, setTo)}
          {buttons([animation(from, to)])}
        </dd>
        <dt>
          Trace of all steps <small>Same output as the command “clusterscope trace”</small>
        </dt>
        <dd>{buttons([TRACE])}</dd>
      </dl>
      <Progress {...work} />
    </Dialog>
  )
}
