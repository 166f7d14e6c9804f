import { ChevronDown } from 'lucide-react'
import { COURSE_TOPICS } from '../../labs/topics.ts'
import type { PageRoute } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import menu from '../../ui/menus/ContextMenu.module.css'
import { listLectureEditorCommands } from '../lecture/editor/editorCommands.ts'
import { useLecture } from '../lecture/lectureStore.ts'
import { CHAPTER_TITLES, LECTURE_1, LECTURE_2 } from '../lecture/lectureTitles.ts'
import { AppMenu, AppMenuContent, AppMenuItem, AppMenuRoot, AppMenuSeparator } from '../shell/AppMenu.tsx'
import styles from './AppHeader.module.css'
import { useCurrentTopic } from './useCurrentTopic.ts'
import type { FoldedMenu } from './useFoldedMenu.ts'

const menuButton = (label: string, className?: string) => (
  <Button weight="quiet" className={className}>
    {label}
    <ChevronDown size={15} />
  </Button>
)

/** The Lectures and Topics menus. A narrow screen lists the lectures and chapters in the Topics menu. */
export function NavigationMenus({ page, topicsMenu }: { page: PageRoute | undefined; topicsMenu: FoldedMenu }) {
  const followedLecture = useLecture(({ id, isActive }) => (isActive ? id : undefined))
  const currentLecture = page?.kind === 'lecture' ? page.id : followedLecture
  const currentTopic = useCurrentTopic()
  const linksTo = (lectures: typeof CHAPTER_TITLES, className: string) =>
    lectures.map(({ id, title, about }) => (
      <MenuLink
        key={id}
        path={`/${id}`}
        title={title}
        hint={about}
        isCurrent={id === currentLecture}
        className={className}
      />
    ))
  const lectureLinks = (className = '') => (
    <>
      {linksTo([LECTURE_1, LECTURE_2], className)}
      <div className={`${menu.title} ${className}`}>Chapters</div>
      {linksTo(CHAPTER_TITLES, className)}
    </>
  )
  const topicLinks = (isCore: boolean) =>
    COURSE_TOPICS.filter((topic) => topic.isCore === isCore).map((topic) => (
      <MenuLink key={topic.id} path={topic.path} title={topic.title} isCurrent={topic === currentTopic} />
    ))
  return (
    <nav className={styles.navigation} aria-label="Lectures and topics">
      <AppMenu trigger={menuButton('Lectures', styles.onlyWide)}>
        {lectureLinks()}
        <AppMenuSeparator />
        <EditorMenuItems />
      </AppMenu>
      <AppMenuRoot trigger={menuButton('Topics')} open={topicsMenu.open} onOpenChange={topicsMenu.onOpenChange}>
        <AppMenuContent onCloseAutoFocus={topicsMenu.onCloseAutoFocus}>
          {lectureLinks(styles.onlyNarrow)}
          <div className={menu.title}>Core topics</div>
          {topicLinks(true)}
          <div className={menu.title}>More topics</div>
          {topicLinks(false)}
          <AppMenuSeparator />
          <MenuLink path="/practice" title="Practice" isCurrent={page?.kind === 'practice'} />
          <div className={`${menu.title} ${styles.onlyNarrow}`}>Your lectures</div>
          <EditorMenuItems className={styles.onlyNarrow} />
        </AppMenuContent>
      </AppMenuRoot>
    </nav>
  )
}

/** A separate component, so that the drafts are listed again each time the menu opens. */
function EditorMenuItems({ className = '' }: { className?: string }) {
  return listLectureEditorCommands().map(({ id, label, run }) => (
    <AppMenuItem key={id} className={`${menu.item} ${styles.link} ${className}`} onSelect={run}>
      {label}
    </AppMenuItem>
  ))
}

interface LinkProps {
  readonly path: string
  readonly title: string
  readonly hint?: string
  readonly isCurrent: boolean
  readonly className?: string
}

function MenuLink({ path, title, hint, isCurrent, className = '' }: LinkProps) {
  return (
    <AppMenuItem className={`${menu.item} ${styles.link} ${className}`} asChild>
      <a href={`#${path}`} aria-current={isCurrent ? 'page' : undefined}>
        {title}
        {hint && <span className={menu.hint}>{hint}</span>}
      </a>
    </AppMenuItem>
  )
}
