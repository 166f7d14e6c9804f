import { DropdownMenu } from 'radix-ui'
import { useEffect, useState } from 'react'
import type { LabWithContents } from '../../labs/lab.ts'
import type { Topic } from '../../labs/topics.ts'
import menu from '../../ui/menus/ContextMenu.module.css'
import { useDialogs } from '../dialogs/dialogStore.ts'
import { LECTURE_ITEM_THUMBNAIL_SIZE, type LectureItemThumbnail } from '../home/thumbnailData.ts'
import { openNewScenario } from '../routing/newScenario.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { downloadScenario, openFilePicker } from '../routing/scenarioFiles.ts'
import { buildScenarioPickerSections, MAX_THUMBNAILS } from './pickerSections.ts'
import styles from './ScenarioMenu.module.css'

export interface ScenarioMenuProps {
  readonly lab: LabWithContents
  readonly topic: Topic | undefined
  /** The name of the built-in scenario or the id of the page that is open. */
  readonly current: string | undefined
  /** True if a run is open, false if a page is open. */
  readonly isRun: boolean
}

/** The content of the scenario picker. It starts with the lessons of the current topic. */
export function ScenarioMenu({ lab, topic, current, isRun }: ScenarioMenuProps) {
  const showDialog = useDialogs((dialogs) => dialogs.show)
  const thumbnails = useThumbnails()
  return (
    <DropdownMenu.Portal>
      <DropdownMenu.Content
        className={`${menu.menu} ${styles.gallery}`}
        sideOffset={6}
        align="start"
        collisionPadding={8}
      >
        <DropdownMenu.RadioGroup className={styles.sections} value={current ?? ''}>
          {topic &&
            buildScenarioPickerSections(lab, topic).map(({ heading, entries }, section) => (
              <DropdownMenu.Group key={heading} aria-label={heading}>
                <DropdownMenu.Label className={menu.title}>{heading}</DropdownMenu.Label>
                {entries.map(({ name, title: label, hint }, i) => (
                  <DropdownMenu.RadioItem
                    key={name}
                    value={name}
                    className={menu.item}
                    data-entry={name}
                    onSelect={() => navigateToPath(`/${lab.id}/${name}`)}
                  >
                    {section === 0 && i < MAX_THUMBNAILS && (
                      <MenuThumbnail picture={findThumbnail(`/${lab.id}/${name}`, thumbnails)} />
                    )}
                    {label}
                    {hint && <span className={menu.hint}>{hint}</span>}
                  </DropdownMenu.RadioItem>
                ))}
              </DropdownMenu.Group>
            ))}
        </DropdownMenu.RadioGroup>
        <DropdownMenu.Separator className={menu.separator} />
        <div className={styles.commands}>
          <DropdownMenu.Item className={menu.item} onSelect={() => void openNewScenario(lab)}>
            New scenario
            <span className={menu.hint}>Build your own from scratch</span>
          </DropdownMenu.Item>
          {isRun && (
            <DropdownMenu.Item className={menu.item} onSelect={() => showDialog('rename')}>
              Rename…
            </DropdownMenu.Item>
          )}
          <DropdownMenu.Item className={menu.item} onSelect={openFilePicker}>
            Open a file…
            <span className={menu.hint}>Or drop it on the page</span>
          </DropdownMenu.Item>
          {isRun && (
            <DropdownMenu.Item className={menu.item} onSelect={downloadScenario}>
              Save scenario as a file
              <span className={menu.hint}>Includes your actions in this run</span>
            </DropdownMenu.Item>
          )}
        </div>
      </DropdownMenu.Content>
    </DropdownMenu.Portal>
  )
}

type ThumbnailsByPath = Readonly<Record<string, LectureItemThumbnail>>
const NO_THUMBNAILS: ThumbnailsByPath = {}

/** Loads the thumbnails of scenarios and pages, keyed by URL path. */
function useThumbnails(): ThumbnailsByPath {
  const [thumbnails, setThumbnails] = useState(NO_THUMBNAILS)
  useEffect(() => {
    // If the thumbnails fail to load, the menu still shows its text.
    void import('virtual:lecture-pictures').then(
      (module) => setThumbnails(module.default),
      () => {},
    )
  }, [])
  return thumbnails
}

/**
 * Returns the thumbnail for a path. A page can have several thumbnails, at longer paths such as `/mesos/four/bursts`.
 * In that case, returns the first one.
 */
function findThumbnail(path: string, thumbnails: ThumbnailsByPath): LectureItemThumbnail | undefined {
  return thumbnails[path] ?? Object.entries(thumbnails).find(([place]) => place.startsWith(`${path}/`))?.[1]
}

function MenuThumbnail({ picture }: { picture: LectureItemThumbnail | undefined }) {
  const { width, height } = LECTURE_ITEM_THUMBNAIL_SIZE
  return (
    picture && (
      <svg
        className={styles.thumbnail}
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
        // biome-ignore lint/security/noDangerouslySetInnerHtml: the build generates this markup, and it contains no user input
        dangerouslySetInnerHTML={{ __html: picture.svg }}
      />
    )
  )
}
