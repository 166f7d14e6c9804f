import { findById } from '../../engine/text/collections.ts'
import { COURSE_TOPICS, type CourseTopic } from '../../labs/catalog.ts'
import { findLabById } from '../../labs/registry.ts'
import { CORE_TOPICS, formatTopicPath } from '../../labs/topics.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import { mainView, type PageRoute, useView } from '../../store/view.ts'
import { openUserManual } from '../../ui/manualUrl.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { createDialogOpener, type DialogName } from '../dialogs/dialogStore.ts'
import { ADD_TO_LECTURE_COMMAND } from '../lecture/editor/editorCommands.ts'
import { downloadScenario } from '../routing/downloadScenario.ts'
import { openFilePicker } from '../routing/scenarioFiles.ts'
import { copyEmbedCodeOfLiveSystem, copyLinkToCurrentStep, copyPageLink } from '../routing/shareLinks.ts'
import { AppMenuItem, AppMenuSeparator } from '../shell/AppMenu.tsx'
import { useLabWithContents } from '../shell/labLoaders.ts'
import { toggleTheme } from '../shell/useTheme.ts'
import styles from './AppHeader.module.css'
import { useCurrentTopic } from './useCurrentTopic.ts'

const dialogItem = (label: string, dialog: DialogName): MenuItem => ({ label, run: createDialogOpener(dialog) })

const QR_ITEM = dialogItem('Show a QR code (R)', 'qr')
const EXPORT_ITEM = dialogItem('Export…', 'take-along')

const SHARE_RUN_ITEMS: readonly MenuItem[] = [
  { label: 'Copy link to this step', run: () => void copyLinkToCurrentStep() },
  QR_ITEM,
  dialogItem('Copy embed code…', 'embed'),
  dialogItem('Add to my lecture…', 'add-to-lecture'),
  { label: 'Save scenario as a file', run: downloadScenario },
  EXPORT_ITEM,
]

const createLinkItems = (noun: string, description: string): readonly MenuItem[] => [
  { label: `Copy link to this ${noun}`, run: () => void copyPageLink(description) },
  QR_ITEM,
]

const SHARE_STUDIED_STEP_ITEM: MenuItem = {
  label: 'Copy link to this step',
  run: () => void import('../lecture/study/leaveStudy.ts').then((loaded) => loaded.copyLinkToStudiedScreen()),
}

const HELP_ITEMS: readonly MenuItem[] = [
  dialogItem('Shortcuts and legend (?)', 'help'),
  dialogItem('Glossary', 'glossary'),
  { label: 'Manual', run: () => openUserManual() },
]

const APP_ITEMS: readonly MenuItem[] = [
  { label: 'Open a file…', run: openFilePicker },
  { label: 'Switch light/dark theme', run: toggleTheme },
]

const renderItems = (items: readonly MenuItem[]) =>
  items.map(({ label, run }) => (
    <AppMenuItem key={label} onSelect={run}>
      {label}
    </AppMenuItem>
  ))

function useShareItems(page: PageRoute | undefined): readonly MenuItem[] {
  const lab = useLabWithContents(page?.kind === 'lab' ? findLabById(page.lab) : undefined)
  if (useIsStudying()) return [SHARE_STUDIED_STEP_ITEM]
  if (page === undefined) return SHARE_RUN_ITEMS
  if (page.kind === 'practice' && !page.rest.startsWith('/exam'))
    return createLinkItems('problem', 'this problem without your answer')
  if (page.kind === 'topic') return createLinkItems('page', 'this page')
  if (page.kind === 'lecture' || page.kind === 'section') {
    const run = () =>
      void import('../lecture/routing/lectureLink.ts').then((loaded) => loaded.copyLinkToLecturePage(page))
    return [{ label: 'Copy link to this page', run }, QR_ITEM]
  }
  const links = createLinkItems('page', 'this page with these settings')
  if (page.kind !== 'lab') return links
  const entry = findById(lab?.pages ?? [], page.id)
  const embed = entry?.isLive
    ? [{ label: 'Copy embed code', run: () => void copyEmbedCodeOfLiveSystem(entry.title) }]
    : []
  return [...links, ...embed, ADD_TO_LECTURE_COMMAND, EXPORT_ITEM]
}

export const ShareMenuItems = ({ page }: { page: PageRoute | undefined }) => renderItems(useShareItems(page))

export function MainMenuItems({ isRun, foldedItems }: { isRun: boolean; foldedItems: readonly MenuItem[] }) {
  const showsTable = useView((view) => view.toggles.table === true)
  const runItems = [
    dialogItem('About this run', 'run'),
    {
      label: showsTable ? 'Figure view' : 'Table view',
      run: () => mainView.getState().setToggle('table', !showsTable),
    },
  ]
  return (
    <>
      {[foldedItems, HELP_ITEMS, isRun ? runItems : []].map(
        (items, i) => items.length > 0 && [...renderItems(items), <AppMenuSeparator key={i} />],
      )}
      {renderItems(APP_ITEMS)}
    </>
  )
}

export function TopicsMenuItems() {
  const current = useCurrentTopic()
  const linksTo = (topics: readonly CourseTopic[]) =>
    topics.map((topic) => (
      <MenuLink key={topic.id} path={formatTopicPath(topic)} title={topic.title} isCurrent={topic === current} />
    ))
  return (
    <>
      <div>
        <div className={menu.title}>Core topics</div>
        {linksTo(CORE_TOPICS)}
      </div>
      <div className={styles.moreTopics}>
        <div className={menu.title}>More topics</div>
        {linksTo(COURSE_TOPICS.filter(({ id, chapter }) => !chapter && id !== 'custom'))}
      </div>
      <AppMenuSeparator />
      <MenuLink path="/practice" title="Practice all topics" />
      <MenuLink path="/practice/exam" title="Mock exam" />
      {linksTo(COURSE_TOPICS.filter(({ id }) => id === 'custom'))}
    </>
  )
}

function MenuLink({ path, title, isCurrent }: { path: string; title: string; isCurrent?: boolean }) {
  return (
    <AppMenuItem className={`${menu.item} ${styles.link}`} asChild>
      <a href={`#${path}`} aria-current={isCurrent ? 'page' : undefined}>
        {title}
      </a>
    </AppMenuItem>
  )
}
