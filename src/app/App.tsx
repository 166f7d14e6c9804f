import { lazy, Suspense } from 'react'
import { LABS } from '../labs/registry.ts'
import { isEmbedded } from '../store/embedded.ts'
import { useSession } from '../store/session.ts'
import { type PageRoute, useView } from '../store/view.ts'
import styles from './App.module.css'
import { DropZone } from './DropZone.tsx'
import { type DialogName, useDialogs } from './dialogs.ts'
import { ErrorPage } from './ErrorPage.tsx'
import { ExtraPage } from './ExtraPage.tsx'
import { FirstMinute } from './firstMinute/FirstMinute.tsx'
import { Header } from './header/Header.tsx'
import { useLayer } from './inside/useLayer.ts'
import { Keyboard } from './Keyboard.tsx'
import { loadLabPage, useLabViews, useListedLab } from './labParts.ts'
import { LectureBar } from './lecture/LectureBar.tsx'
import { Notices } from './Notices.tsx'
import { Palette } from './Palette.tsx'
import { paneCommands } from './paneCommands.ts'
import { useSpeaker } from './speaker/useSpeaker.ts'
import { UpdatePrompt } from './UpdatePrompt.tsx'
import { useLink } from './useLink.ts'
import { usePageTitle } from './usePageTitle.ts'
import { useTheme } from './useTheme.ts'

const asked = new URLSearchParams(location.search)
const isSpeaker = asked.has('speaker')
const isMirror = asked.has('follow')

/** The root component. Renders the embedded player, the speaker view or the full app, depending on the URL. */
export function App() {
  return (
    <ErrorPage>
      <Suspense>{isEmbedded ? <EmbeddedPage /> : isSpeaker ? <Speaker /> : <Page />}</Suspense>
    </ErrorPage>
  )
}

// Pages are loaded lazily, because only one of them is shown at a time.
const Home = lazy(async () => ({ default: (await import('./home/Home.tsx')).Home }))
const LecturePage = lazy(async () => ({
  default: (await import('./lecture/LecturePage.tsx')).LecturePage,
}))
const Speaker = lazy(async () => ({ default: (await import('./speaker/Speaker.tsx')).Speaker }))
const EmbeddedPage = lazy(async () => ({
  default: (await import('./embedded/EmbeddedPage.tsx')).EmbeddedPage,
}))
const LabPage = lazy(async () => ({ default: (await loadLabPage()).LabPage }))
const LayerPage = lazy(async () => ({ default: (await import('./inside/LayerPage.tsx')).LayerPage }))

const TakeAlong = lazy(async () => ({ default: (await import('./export/TakeAlong.tsx')).TakeAlong }))

const LectureSlides = lazy(async () => ({
  default: (await import('./export/LectureSlides.tsx')).LectureSlides,
}))

const SmallDialogs = lazy(async () => ({ default: (await import('./SmallDialogs.tsx')).SmallDialogs }))
const SMALL_DIALOGS: readonly DialogName[] = ['help', 'glossary', 'run', 'qr', 'rename']

const NO_SIGNS = [] as const

function Page() {
  useLink(LABS)
  useSpeaker()
  useTheme()
  const presenting = useView((view) => view.presenting)
  const page = useView((view) => view.page)
  const labId = useSession((session) => session.opened?.scenario.lab)
  const named = LABS.find(({ id }) => id === labOf(page, labId))
  const lab = useListedLab(named)
  const views = useLabViews(page === undefined ? named : undefined)
  const layer = useLayer()
  const panes = layer?.views.panes.filter(({ id }) => id === 'Checks' || layer.lens.panes.includes(id))
  usePageTitle(page, lab)
  const dialog = useDialogs((dialogs) => dialogs.open)
  const lecture = /^slides:(.+)/.exec(dialog ?? '')?.[1]
  return (
    <div className={`${styles.app} ${presenting ? styles.presenting : ''}`}>
      {!presenting && <Header lab={lab} page={page} views={views} />}
      <Notices />
      {page?.kind === 'home' && (
        <Suspense>
          <Home />
        </Suspense>
      )}
      {page?.kind === 'lecture' && (
        <Suspense>
          <LecturePage key={page.id} id={page.id} />
        </Suspense>
      )}
      {page === undefined && lab && views && (
        <Suspense>
          {layer ? (
            <LayerPage lab={lab} views={views} layer={layer} />
          ) : (
            <LabPage key={lab.id} lab={lab} views={views} />
          )}
        </Suspense>
      )}
      {page?.kind === 'lab' && lab && (
        <>
          <ExtraPage key={page.id} lab={lab} page={page} />
          <LectureBar />
        </>
      )}
      {!isMirror && <FirstMinute />}
      <DropZone />
      <Keyboard />
      <Palette labs={LABS} commands={views && [...paneCommands(panes ?? views.panes), ...(views.commands ?? [])]} />
      <Suspense>
        {dialog !== undefined && SMALL_DIALOGS.includes(dialog) && (
          <SmallDialogs signs={views ? (layer?.views ?? views).legend : NO_SIGNS} />
        )}
        {dialog === 'take-along' && <TakeAlong />}
        {lecture && <LectureSlides id={lecture} />}
      </Suspense>
      <UpdatePrompt />
    </div>
  )
}

/** Returns the ID of the lab that the page belongs to. While a run is shown, returns the run's lab. */
function labOf(page: PageRoute | undefined, opened: string | undefined): string | undefined {
  return page === undefined ? opened : page.kind === 'lab' ? page.lab : undefined
}
