import { Button } from '../../ui/controls/Button.tsx'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { ADD_KEY_STEPS_TO_LECTURE_COMMAND, ADD_TO_LECTURE_COMMAND } from '../lecture/editor/editorCommands.ts'
import { copyEmbedCode } from '../routing/shareLinks.ts'
import { Dialog } from './Dialog.tsx'
import { useDialogs } from './dialogStore.ts'
import styles from './ShareScopeDialogs.module.css'

function ChoiceDialog({ title, choices }: { title: string; choices: readonly MenuItem[] }) {
  const choose = (choice: MenuItem) => {
    useDialogs.getState().close()
    choice.run()
  }
  return (
    <Dialog title={title}>
      <div className={styles.choices}>
        {choices.map((choice) => (
          <Button key={choice.label} onClick={() => choose(choice)}>
            {choice.label}
          </Button>
        ))}
      </div>
    </Dialog>
  )
}

const EMBED_CHOICES = [
  { label: 'Step through all messages', run: () => void copyEmbedCode() },
  { label: 'Step through the main steps', run: () => void copyEmbedCode({ byKeySteps: true }) },
]

export const EmbedDialog = () => <ChoiceDialog title="Copy embed code" choices={EMBED_CHOICES} />

export const AddToLectureDialog = () => (
  <ChoiceDialog title="Add to my lecture" choices={[ADD_TO_LECTURE_COMMAND, ADD_KEY_STEPS_TO_LECTURE_COMMAND]} />
)
