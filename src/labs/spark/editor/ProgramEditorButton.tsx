import { lazy, Suspense, useState } from 'react'
import { usePlayer } from '../../../store/player/player.ts'
import { useSession } from '../../../store/session/session.ts'
import { Button } from '../../../ui/controls/Button.tsx'

const LazyEditor = lazy(async () => ({ default: (await import('./ProgramEditorDialog.tsx')).ProgramEditorDialog }))

/** Opens the editor for the program and its input files. */
export function ProgramEditorButton({ label }: { label: string }) {
  const scenario = useSession(({ opened }) => opened?.scenario)
  // The editor belongs to one scenario, so it closes if a link or the Back button opens another.
  const [edited, setEdited] = useState<typeof scenario>()
  if (edited !== undefined && edited !== scenario) setEdited(undefined)
  const open = () => {
    usePlayer.getState().pause()
    setEdited(scenario)
  }
  return (
    <>
      <Button aria-haspopup="dialog" onClick={open}>
        {label}
      </Button>
      <Suspense>{edited && <LazyEditor scenario={edited} onClose={() => setEdited(undefined)} />}</Suspense>
    </>
  )
}
