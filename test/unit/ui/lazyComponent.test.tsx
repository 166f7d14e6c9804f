import { render } from '@testing-library/react'
import { Suspense } from 'react'
import { expect, test, vi } from 'vitest'
import { lazyComponent } from '../../../src/ui/lazyComponent.ts'

const Page = () => <p>page</p>

test('a preloaded component renders without its fallback, even if an earlier preload has failed', async () => {
  const load = vi.fn().mockRejectedValueOnce(new Error('offline')).mockResolvedValue(Page)
  const Lazy = lazyComponent<object>(load)
  await expect(Lazy.preload()).rejects.toThrow('offline')
  await Lazy.preload()
  const { container } = render(
    <Suspense fallback="loading">
      <Lazy />
    </Suspense>,
  )
  expect(container.textContent).toBe('page')
  expect(load).toHaveBeenCalledTimes(2)
})
