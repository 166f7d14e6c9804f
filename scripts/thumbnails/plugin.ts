import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Plugin } from 'vite'
import type { RenderedThumbnails } from './worker.ts'

const MODULE_ID = /^virtual:(home|lecture|topic)-pictures\b/

/**
 * A Vite plugin that renders the thumbnails for the home, topic and lecture pages at build time, so that these pages need not
 * load any lab. Each virtual module exports its thumbnails by name and imports the styles that they use.
 */
export function thumbnailsPlugin(): Plugin {
  return {
    name: 'home-pictures',
    configResolved({ command }) {
      // The thumbnails are rendered while the build reads the other modules. `load` reports a failure.
      if (command === 'build') renderThumbnailsOnce().catch(() => {})
    },
    resolveId: { filter: { id: MODULE_ID }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:\w+-pictures/ },
      handler: async (id) => (await renderThumbnailsOnce()).modules[id.slice(1)],
    },
  }
}

let rendered: Promise<RenderedThumbnails> | undefined

export function renderThumbnailsOnce(): Promise<RenderedThumbnails> {
  rendered ??= once(new Worker(new URL('worker.ts', import.meta.url)), 'message').then(([result]) => result)
  return rendered
}
