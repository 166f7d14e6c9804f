import { ChevronDown } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { useEffect, useState } from 'react'
import type { ListedLab } from '../labs/lab.ts'
import { topicOf } from '../labs/topics.ts'
import { useSession } from '../store/session.ts'
import type { Page } from '../store/view.ts'
import { Button } from '../ui/Button.tsx'
import menu from '../ui/Menu.module.css'
import { useDialogs } from './dialogs.ts'
import { exportScenario, pickFile } from './files.ts'
import { STOP_PICTURE, type StopPicture } from './home/pictures.ts'
import { newScenario } from './newScenario.ts'
import { pickerSections } from './pickerSections.ts'
import styles from './ScenarioPicker.module.css'
import { openPath } from './useLink.ts'

/** The first lessons fill one row of thumbnails. */
const MAX_THUMBNAILS = 4

/** The menu of a lab's scenarios and pages. It starts with the lessons of the current topic. */
export function ScenarioPicker({ lab, page }: { lab: ListedLab; page: Page | undefined }) {
  const opened = useSession((session) => session.opened?.scenario.title)
  const openedFrom = useSession((session) => session.opened?.source.builtIn)
  const basedOn = useSession((session) => session.opened?.scenario.basedOn)
  const entry = page?.kind === 'lab' ? lab.pages.find(({ id }) => id === page.id) : undefined
  const title = entry?.title ?? opened
  const source = entry?.id ?? openedFrom
  // A scenario of the user's own has a name of its own.
  const isEdited =
    source === undefined &&
    (basedOn !== undefined || lab.scenarios.some((builtIn) => builtIn.title === title))
  const showDialog = useDialogs((dialogs) => dialogs.show)
  const [isOpen, setOpen] = useState(false)
  const pictures = usePictures(isOpen)
  const topic = topicOf(lab.id, source ?? basedOn)
  return (
    <DropdownMenu.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <DropdownMenu.Trigger asChild>
        <Button className={styles.picker} title="Scenarios" data-scenario-picker>
          <span className={styles.title}>{title ?? 'Scenarios'}</span>
          {isEdited && <small>edited</small>}
          <ChevronDown size={16} aria-hidden="true" />
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal>
        <DropdownMenu.Content
          className={`${menu.menu} ${styles.gallery}`}
          sideOffset={6}
          align="start"
          collisionPadding={8}
        >
          <DropdownMenu.RadioGroup className={styles.sections} value={source ?? ''}>
            {topic &&
              pickerSections(lab, topic).map(({ heading, entries }, section) => (
                <DropdownMenu.Group key={heading} aria-label={heading}>
                  <DropdownMenu.Label className={menu.title}>{heading}</DropdownMenu.Label>
                  {entries.map(({ name, title: label, hint }, i) => (
                    <DropdownMenu.RadioItem
                      key={name}
                      value={name}
                      className={menu.item}
                      data-entry={name}
                      onSelect={() => openPath(`/${lab.id}/${name}`)}
                    >
                      {section === 0 && i < MAX_THUMBNAILS && (
                        <Tile picture={pictureOf(`/${lab.id}/${name}`, pictures)} />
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
            <DropdownMenu.Item className={menu.item} onSelect={() => void newScenario(lab)}>
              New scenario
              <span className={menu.hint}>Build your own from scratch</span>
            </DropdownMenu.Item>
            {entry === undefined && title !== undefined && (
              <DropdownMenu.Item className={menu.item} onSelect={() => showDialog('rename')}>
                Rename…
              </DropdownMenu.Item>
            )}
            <DropdownMenu.Item className={menu.item} onSelect={pickFile}>
              Open a file…
              <span className={menu.hint}>Or drop it on the page</span>
            </DropdownMenu.Item>
            {entry === undefined && (
              <DropdownMenu.Item className={menu.item} onSelect={exportScenario}>
                Save scenario as a file
                <span className={menu.hint}>Includes your actions in this run</span>
              </DropdownMenu.Item>
            )}
          </div>
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  )
}

type Pictures = Readonly<Record<string, StopPicture>>
const NONE: Pictures = {}

/** The pictures of the lectures' stops, by their places. They are loaded once somebody opens the list. */
function usePictures(isWanted: boolean): Pictures {
  const [pictures, setPictures] = useState(NONE)
  useEffect(() => {
    // Without them the list has its words.
    if (isWanted)
      void import('virtual:lecture-pictures').then(
        (module) => setPictures(module.default),
        () => {},
      )
  }, [isWanted])
  return pictures
}

/** A page has that of the first of its places. */
function pictureOf(path: string, pictures: Pictures): StopPicture | undefined {
  return pictures[path] ?? Object.entries(pictures).find(([place]) => place.startsWith(`${path}/`))?.[1]
}

function Tile({ picture }: { picture: StopPicture | undefined }) {
  const { width, height } = STOP_PICTURE
  return (
    picture && (
      <svg
        className={styles.picture}
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
        // biome-ignore lint/security/noDangerouslySetInnerHtml: the build drew it; no text of a user's is in it
        dangerouslySetInnerHTML={{ __html: picture.svg }}
      />
    )
  )
}
