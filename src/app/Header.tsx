import {
  ChevronDown,
  Link,
  Menu,
  MessageCircleQuestion,
  Monitor,
  Moon,
  SlidersHorizontal,
  Sun,
} from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import type { Lab, LabViews, ListedLab } from '../labs/lab.ts'
import { useLecture } from '../store/lecture.ts'
import { useSession } from '../store/session.ts'
import { compareIn } from '../store/versus/side.ts'
import { type Page, useView } from '../store/view.ts'
import { Button } from '../ui/Button.tsx'
import menu from '../ui/Menu.module.css'
import parameters from '../ui/ParameterMenu.module.css'
import { Popup } from '../ui/Popup.tsx'
import { useInertWhileAwaited } from './asked.ts'
import { Brand } from './Brand.tsx'
import { useDialogs } from './dialogs.ts'
import { exportScenario, pickFile } from './files.ts'
import styles from './Header.module.css'
import { ScenarioPicker } from './ScenarioPicker.tsx'
import { openSpeaker } from './speaker/open.ts'
import { copyEmbedCode, copyLink } from './useLink.ts'
import { toggleTheme, useShownTheme } from './useTheme.ts'

const LECTURES = [
  { id: 'lecture-1', title: 'Lecture 1' },
  { id: 'lecture-2', title: 'Lecture 2' },
] as const

/** Lectures and labs, the scenario on screen, its parameters, and what holds for the whole page. */
export function Header({
  labs,
  lab,
  page,
  views,
}: {
  labs: readonly Lab[]
  /** Undefined on the home page. */
  lab: ListedLab | undefined
  /** Undefined where a run is shown. */
  page: Page | undefined
  views: LabViews | undefined
}) {
  const present = useView((view) => view.present)
  const followed = useLecture(({ lecture }) => lecture)
  const given = page?.kind === 'lecture' ? page.id : page?.kind === 'home' ? undefined : followed
  const isRun = lab !== undefined && page === undefined
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const parameters = useInertWhileAwaited<HTMLSpanElement>()
  return (
    <header className={styles.bar} data-part="header">
      <a className={styles.brand} href="#/" aria-label="Clusterscope">
        <Brand />
        <span>Clusterscope</span>
      </a>
      <nav className={styles.lectures} aria-label="Lectures">
        {LECTURES.map(({ id, title }) => (
          <a key={id} href={`#/${id}`} aria-current={id === given ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <nav aria-label="Labs">
        <LabMenu labs={labs} lab={lab} />
      </nav>
      {lab && <ScenarioPicker lab={lab} page={page} />}
      <span className={styles.grow} />
      <span className={styles.parameters} ref={parameters}>
        {views && !isChallenge && <views.Parameters />}
      </span>
      {views && !isChallenge && <SettingsMenu views={views} />}
      <span className={styles.tools}>
        {isRun && <PredictButton />}
        {isRun && (
          <Button
            weight="quiet"
            aria-label="Copy link to this step"
            title="Copy link to this step"
            onClick={() => void copyLink()}
          >
            <Link size={18} aria-hidden="true" />
          </Button>
        )}
        <ThemeButton />
        {isRun && (
          <Button
            weight="solid"
            className={styles.present}
            aria-label="Present"
            onClick={() => present(true)}
            title="Presenter mode (P)"
          >
            <Monitor size={18} aria-hidden="true" />
            <span>Present</span>
          </Button>
        )}
        <MoreMenu lab={isRun ? lab : undefined} />
      </span>
    </header>
  )
}

function PredictButton() {
  const predicting = useView((view) => view.predicting)
  return (
    <Button
      weight={predicting ? 'plain' : 'quiet'}
      className={styles.predict}
      aria-label="Predict"
      aria-pressed={predicting}
      title="Predict the next step before you see it (Q)"
      onClick={() => useView.getState().predict(!predicting)}
    >
      <MessageCircleQuestion size={18} aria-hidden="true" />
      <span>Predict</span>
    </Button>
  )
}

/** The labs; on a narrow screen the lectures, too. */
function LabMenu({ labs, lab }: { labs: readonly Lab[]; lab: Lab | undefined }) {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button weight="quiet" className={styles.labMenu} aria-label={`Lab: ${lab?.title ?? 'none'}`}>
          {lab?.title ?? 'Labs'}
          <ChevronDown size={15} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} sideOffset={6} align="start" collisionPadding={8}>
          {LECTURES.map(({ id, title }) => (
            <DropdownMenu.Item key={id} className={`${menu.item} ${styles.onlyNarrow}`} asChild>
              <a href={`#/${id}`}>{title}</a>
            </DropdownMenu.Item>
          ))}
          {labs.map((one) => (
            <DropdownMenu.Item key={one.id} className={menu.item} asChild>
              <a href={`#/${one.id}/${one.first}`}>{one.title}</a>
            </DropdownMenu.Item>
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

function ThemeButton() {
  const dark = useShownTheme() === 'dark'
  const words = dark ? 'Light theme' : 'Dark theme'
  return (
    <Button weight="quiet" aria-label={words} title={words} onClick={toggleTheme}>
      {dark ? <Sun size={18} aria-hidden="true" /> : <Moon size={18} aria-hidden="true" />}
    </Button>
  )
}

/** The parameters where the bar has no room for them. On a narrow screen they are a pane. */
function SettingsMenu({ views }: { views: LabViews }) {
  return (
    <Popup
      trigger={
        <Button className={styles.settings} title="Change the parameters of this scenario">
          <SlidersHorizontal size={16} aria-hidden="true" />
          Settings
        </Button>
      }
      className={parameters.parameters}
      side="bottom"
      align="end"
    >
      <views.Parameters />
    </Popup>
  )
}

/** On a narrow screen: what the header has no room for. Everywhere: commands and help. */
function MoreMenu({ lab }: { lab: Lab | undefined }) {
  const { present, predict } = useView.getState()
  const predicting = useView((view) => view.predicting)
  const showDialog = useDialogs((dialogs) => dialogs.show)
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button weight="quiet" aria-label="More" title="More">
          <Menu size={18} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content className={menu.menu} sideOffset={6} align="end" collisionPadding={8}>
          <DropdownMenu.Label className={menu.title}>{lab?.title ?? 'Clusterscope'}</DropdownMenu.Label>
          {[
            { label: 'Search commands… (/)', run: () => showDialog('palette') },
            { label: 'Shortcuts and legend (?)', run: () => showDialog('help') },
            { label: 'Glossary', run: () => showDialog('glossary') },
            { label: 'About this run', ofLab: true, run: () => showDialog('run') },
            { label: 'Present (P)', ofLab: true, run: () => present(true) },
            { label: 'Speaker view (S)', run: openSpeaker },
            {
              label: predicting ? 'Stop predicting (Q)' : 'Predict the next step (Q)',
              ofLab: true,
              run: () => predict(!predicting),
            },
            { label: 'Compare with another run (D)', ofLab: true, run: () => lab && compareIn(lab.id) },
            { label: 'Copy link to this step', ofLab: true, run: () => void copyLink() },
            { label: 'Copy embed code', ofLab: true, run: () => void copyEmbedCode() },
            { label: 'Switch light/dark theme', run: toggleTheme },
            { label: 'Open a file…', run: pickFile },
            { label: 'Save scenario as a file', ofLab: true, run: exportScenario },
            { label: 'Export…', ofLab: true, run: () => showDialog('take-along') },
          ]
            .filter(({ ofLab }) => lab !== undefined || !ofLab)
            .map(({ label, run }) => (
              <DropdownMenu.Item key={label} className={menu.item} onSelect={run}>
                {label}
              </DropdownMenu.Item>
            ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}
