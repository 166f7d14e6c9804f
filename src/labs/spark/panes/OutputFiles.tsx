import { Suspense } from 'react'
import type { WrittenFiles } from '../../../engine/scenario/writtenFiles.ts'
import { lazyComponent } from '../../../ui/lazyComponent.ts'

const LazyList = lazyComponent(
  async () => (await import('../../../ui/code-editor/WrittenFileList.tsx')).WrittenFileList,
)

export function OutputFiles(written: WrittenFiles) {
  return (
    <Suspense>
      <LazyList {...written} />
    </Suspense>
  )
}
