import { useRoute } from 'vitepress';
import { onMounted, watch } from 'vue';

/** Keeps the current page visible in the sidebar, which is taller than most screens. */
export function useSidebarScroll(): void {
  const route = useRoute();
  const scroll = (): void => {
    const sidebar = document.querySelector('.VPSidebar');
    const top = sidebar?.querySelector('.is-active')?.getBoundingClientRect().top;
    if (top !== undefined && (top < 0 || top > innerHeight * 0.9)) sidebar?.scrollBy(0, top - innerHeight / 2);
  };
  // The next frame has the expanded part.
  onMounted(() =>
    watch(
      () => route.path,
      () => requestAnimationFrame(scroll),
      { immediate: true },
    ),
  );
}
