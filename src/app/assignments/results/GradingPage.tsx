import { GuidePage } from '../../topic/GuidePage.tsx'
import { useGrading } from './gradingStore.ts'

export function GradingPage({ rest }: { rest: string }) {
  const { assignment } = useGrading()
  return (
    <GuidePage id="grade" title="Grade hand-ins" description="No file leaves this browser.">
      {assignment?.title ?? rest}
    </GuidePage>
  )
}
