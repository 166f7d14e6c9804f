import { DropdownMenu } from 'radix-ui'
import { useEffect } from 'react'
import type { CourseTopic } from '../../labs/catalog.ts'
import type { LabWithContents } from '../../labs/lab.ts'
import { formatTopicPath } from '../../labs/topics.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { FinishedLessonTick } from '../progress/FinishedLessonTick.tsx'
import { studyProgressStore } from '../progress/studyProgress.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { AppMenuContent, AppMenuItem, AppMenuSeparator } from '../shell/AppMenu.tsx'
import { describeTopicEntry } from '../topic/topicEntries.ts'

const MAX_MENU_ENTRIES = 8

export interface ScenarioMenuProps {
  readonly lab: LabWithContents
  readonly topic: CourseTopic
  /** The name of the built-in scenario or the ID of the page that is open. Undefined for the user's own scenario. */
  readonly current: string | undefined
}

/** The lesson menu. It repeats the Explore part of the topic's page, and ends with a link to that page. */
export function ScenarioMenu({ lab, topic, current }: ScenarioMenuProps) {
  useEffect(() => studyProgressStore.syncWithOtherTabs(), [])
  const canRename = current === undefined
  const build = topic.build ? [topic.build] : []
  const lessons = topic.lessons.slice(0, MAX_MENU_ENTRIES - build.length - (canRename ? 2 : 1))
  return (
    <AppMenuContent>
      <DropdownMenu.RadioGroup value={(current !== undefined && current === topic.live ? topic.build : current) ?? ''}>
        {[...lessons, ...build].map((name) => {
          const { title, path } = describeTopicEntry(topic, lab, name)
          return (
            <DropdownMenu.RadioItem
              key={name}
              value={name}
              className={menu.item}
              data-entry={name}
              onSelect={() => navigateToPath(path)}
            >
              <span>
                {title}
                <FinishedLessonTick name={name} />
              </span>
            </DropdownMenu.RadioItem>
          )
        })}
      </DropdownMenu.RadioGroup>
      <AppMenuSeparator />
      {canRename && <AppMenuItem onSelect={createDialogOpener('rename')}>Rename…</AppMenuItem>}
      <AppMenuItem onSelect={() => navigateToPath(formatTopicPath(topic))} data-all-lessons>
        All lessons: {topic.title} →
      </AppMenuItem>
    </AppMenuContent>
  )
}
