import { APP_VERSION } from '../../engine/version.ts'
import type { LegendEntry } from '../../labs/lab.ts'
import { usePreferences } from '../../store/preferences.ts'
import { userManualUrl } from '../../ui/manualUrl.ts'
import type { CommandGroup } from '../commands/commandGroups.ts'
import { KeyCaps } from '../commands/KeyCaps.tsx'
import { commandsWithShortcuts } from '../commands/keyCommands.ts'
import { listKeysOfCommand } from '../commands/keyEvents.ts'
import { useCurrentTopic } from '../header/useCurrentTopic.ts'
import { OfflineStatus } from '../offline/OfflineStatus.tsx'
import { userManualUrlForTopic } from '../topicManualUrl.ts'
import { Dialog } from './Dialog.tsx'
import { FigureLegend } from './FigureLegend.tsx'
import styles from './HelpDialog.module.css'

const GROUP_TITLES: Partial<Record<CommandGroup, string>> = {
  steps: 'Stepping through a run',
  view: 'View',
  ink: 'Drawing in presenter mode',
}

/** Shows the keyboard shortcuts, the legend, and help on gestures and files. */
export function HelpDialog({ legend }: { legend: readonly LegendEntry[] }) {
  const { letterKeys, setLetterKeys, periodBlanksScreen, keepsNotices = false } = usePreferences()
  return (
    <Dialog title="Shortcuts and legend" className={styles.dialog}>
      <ManualLinks />
      <OfflineStatus />
      <div className={styles.columns}>
        <div>
          {Object.entries(GROUP_TITLES).map(([group, title]) => (
            <section key={group} className={styles.part}>
              <h3>{title}</h3>
              <dl>
                {commandsWithShortcuts
                  .filter((command) => command.group === group)
                  .map((command) => (
                    <div key={command.id}>
                      <dt>{command.title}</dt>
                      <dd>
                        <KeyCaps keys={listKeysOfCommand(command)} />
                      </dd>
                    </div>
                  ))}
              </dl>
              {group === 'steps' && (
                <p>
                  After you click a slider, the arrow keys still step through the run. To move a slider with the arrow
                  keys, select it with Tab.
                </p>
              )}
            </section>
          ))}
          <CheckboxSetting label="Enable single-key shortcuts" isOn={letterKeys} onChange={setLetterKeys}>
            Turn this off if you use voice control and it triggers shortcuts by mistake. The arrow keys, Space and Esc
            always work.
          </CheckboxSetting>
          <CheckboxSetting
            label="Blank the screen with the period key (.)"
            isOn={periodBlanksScreen}
            onChange={(isOn) => usePreferences.setState({ periodBlanksScreen: isOn })}
          >
            Turn this on if the blank-screen button of your presentation remote steps forward.
          </CheckboxSetting>
          <CheckboxSetting
            label="Keep notices open"
            isOn={keepsNotices}
            onChange={(isOn) => usePreferences.setState({ keepsNotices: isOn })}
          >
            Turn this on if notices disappear before you have read them.
          </CheckboxSetting>
        </div>
        <div>
          <section className={styles.part}>
            <h3>Legend</h3>
            <FigureLegend own={legend} />
          </section>
          <section className={styles.part}>
            <h3>Clicking and dragging</h3>
            <p>
              Click a node or a message to see its actions. With the keyboard, press Tab to reach the figure, the up or
              down arrow to select a node, and Enter to show its actions.
            </p>
            <p>
              To drop a message, drag it off its path. To reorder two messages, drag one past the other. You can also
              drag a node or a key along the Chord ring, a read quorum to other replicas, a Mesos task onto an offered
              agent, and a map task onto a worker.
            </p>
            <p>
              While you drag, the text above the figure previews the result. Press Esc to cancel. To use the keyboard
              instead, choose Reorder or Move among the actions of a message or node, then press the arrow keys and
              Enter.
            </p>
          </section>
          <section className={styles.part}>
            <h3>Files</h3>
            <p>
              To open a scenario file, drop it anywhere on the page. “Save scenario as a file” saves the current run,
              including your own actions. Opening that file reproduces the same run.
            </p>
            <p>Drop a text file on the page to count its words with MapReduce.</p>
            <p>Your data never leaves this device. When you share a link, the scenario is stored in the link itself.</p>
            <p>
              <a href={import.meta.env.IS_SINGLE_FILE ? userManualUrl('licenses') : 'licenses.txt'}>Licenses</a> of the
              open-source packages that Clusterscope uses.
            </p>
            <p>This is Clusterscope {APP_VERSION}.</p>
          </section>
        </div>
      </div>
    </Dialog>
  )
}

function CheckboxSetting(props: { label: string; isOn: boolean; onChange(isOn: boolean): void; children: string }) {
  return (
    <label className={styles.switch}>
      <input type="checkbox" checked={props.isOn} onChange={({ target }) => props.onChange(target.checked)} />
      <span>
        {props.label}
        <small>{props.children}</small>
      </span>
    </label>
  )
}

/** Links to the manual. They open a new tab, so that the current run stays open. */
function ManualLinks() {
  const topic = useCurrentTopic()
  const links = [
    { label: 'Manual', url: userManualUrl() },
    { label: 'Tutorial', url: userManualUrl('tutorial') },
    ...(topic ? [{ label: `This topic: ${topic.title}`, url: userManualUrlForTopic(topic) }] : []),
  ]
  return (
    <nav className={styles.manual} aria-label="Manual">
      {links.map(({ label, url }) => (
        <a key={url} href={url} target="_blank" rel="noopener">
          {label}
        </a>
      ))}
    </nav>
  )
}
