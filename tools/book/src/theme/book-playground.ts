import { withBase } from 'vitepress';
import { type Component, defineComponent, h, onMounted, shallowRef, type VNode } from 'vue';

/** The playground or one scene. Only pages that show it load its code. The slot is shown until then. */
export const BookPlayground = defineComponent(
  (props: { scene?: string; demo?: boolean }, { slots }) => {
    const playground = shallowRef<Component>();
    const failure = shallowRef<string>();
    onMounted(async () => {
      try {
        playground.value = (await import('@lolraft/tool-playground')).Playground;
      } catch (error) {
        failure.value = `The playground did not load: reload the page. ${String(error)}`;
      }
    });
    function content(): VNode {
      if (playground.value === undefined)
        return h('p', failure.value ?? slots['default']?.() ?? 'Loading the playground.');
      const embedded = props.scene === undefined ? {} : { ...props, href: withBase('/playground.html') };
      return h('div', { class: 'vp-raw' }, h(playground.value, embedded));
    }
    return (): VNode => h('div', { class: ['book-playground', { 'is-full': props.scene === undefined }] }, content());
  },
  { props: ['scene', 'demo'] },
);
