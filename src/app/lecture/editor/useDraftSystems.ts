import { useEffect, useState } from 'react'
import { showLoadErrorNotice } from '../../../store/notices.ts'
import { listSystemsOfDraft, type OwnSystem } from './draftSystems.ts'
import { useLectureEditor } from './editorStore.ts'

/** Returns the systems that the open draft had when the component appeared. They are undefined while they load. */
export function useDraftSystems(): readonly OwnSystem[] | undefined {
  const [systems, setSystems] = useState<readonly OwnSystem[]>()
  useEffect(() => {
    const { draft, selected } = useLectureEditor.getState()
    if (draft === undefined) return
    listSystemsOfDraft(draft, selected).then(setSystems, () => {
      showLoadErrorNotice('the systems of this draft')
      setSystems([])
    })
  }, [])
  return systems
}
