package io.swarmdns.server.compatibility;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.sun.source.util.JavacTask;
import io.swarmdns.server.compatibility.Api.Declaration;
import io.swarmdns.server.compatibility.Api.Restriction;
import io.swarmdns.system.Internal;
import java.io.File;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;
import javax.tools.ToolProvider;

/// Reads the [Api] of compiled classes. The Java compiler resolves inheritance and generic types.
final class JavaApiReader {
  /// Package prefixes that would only lengthen the baseline.
  private static final Pattern OMITTED =
      Pattern.compile("java\\.lang\\.(?=[A-Z])|io\\.swarmdns\\.");

  private static final Pattern TYPE_ANNOTATION =
      Pattern.compile("(?:(?<!extends|super) )?@[\\w.]+ ");

  private final Api api = new Api();
  private final Elements elements;
  private final Types types;

  private JavaApiReader(JavacTask compiler) {
    elements = compiler.getElements();
    types = compiler.getTypes();
  }

  /// @param dependencies the class path that the library was compiled against
  static Api read(ClassPathEntry library, String dependencies) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var options = List.of("-proc:none", "-cp", library.path() + File.pathSeparator + dependencies);
    try (var files = compiler.getStandardFileManager(null, null, null)) {
      var reader =
          new JavaApiReader((JavacTask) compiler.getTask(null, files, null, options, null, null));
      for (var name : library.topLevelClasses()) {
        reader.addType(reader.elements.getTypeElement(name));
      }
      return reader.api;
    }
  }

  private void addType(TypeElement type) {
    if (!isExported(type)) {
      return;
    }
    var members = members(type);
    var restrictions = restrictions(type);
    if (!isExtensible(type, members)) {
      restrictions.add(Restriction.FINAL);
    }
    if (type.getKind() != ElementKind.CLASS) {
      restrictions.remove(Restriction.ABSTRACT);
    }
    var entry = api.add(new Declaration(restrictions, typeDeclaration(type)));
    supertypes(type.asType())
        .filter(each -> isExported(types.asElement(each)))
        .map(JavaApiReader::name)
        .filter(name -> !name.equals("Object") && !name.equals("Record"))
        .forEach(name -> entry.add("extends " + name));
    if (type.getKind() == ElementKind.RECORD) {
      // Record patterns depend on the number and order of the components.
      entry.add(
          type.getRecordComponents().stream()
              .map(Element::getSimpleName)
              .collect(joining(", ", "components (", ")")));
    }
    if (elements.isFunctionalInterface(type) && !restrictions.contains(Restriction.FINAL)) {
      entry.add("functional interface");
    }
    for (var member : members) {
      if (isExported(member)) {
        var declaration = new Declaration(restrictions(member), memberDeclaration(member));
        if (isImplied(member, type, restrictions)) {
          entry.addImplied(declaration);
        } else {
          entry.add(declaration);
        }
      }
    }
    ElementFilter.typesIn(type.getEnclosedElements()).forEach(this::addType);
  }

  private Stream<TypeMirror> supertypes(TypeMirror type) {
    return types.directSupertypes(type).stream()
        .flatMap(parent -> Stream.concat(Stream.of(parent), supertypes(parent)));
  }

  /// Returns the constructors, and the declared and inherited fields and methods.
  private List<Element> members(TypeElement type) {
    List<Element> all = List.copyOf(elements.getAllMembers(type));
    return all.stream()
        .filter(member -> member instanceof ExecutableElement || member.getKind().isField())
        .filter(member -> type.equals(member.getEnclosingElement()) || isInheritable(member))
        .filter(member -> all.stream().noneMatch(other -> replaces(other, member, type)))
        .toList();
  }

  /// The compiler also lists the static methods of superinterfaces, contrary to JLS §8.4.8.
  private static boolean isInheritable(Element member) {
    return member.getKind().isField()
        || !has(member, Modifier.STATIC)
        || requireNonNull(member.getEnclosingElement()).getKind().isClass();
  }

  private boolean replaces(Element member, Element inherited, TypeElement type) {
    return elements.hides(member, inherited)
        || (member instanceof ExecutableElement method
            && inherited instanceof ExecutableElement overridden
            && elements.overrides(method, overridden, type));
  }

  private static boolean isExported(Element element) {
    return (has(element, Modifier.PUBLIC) || has(element, Modifier.PROTECTED))
        && !isInternal(element);
  }

  private static boolean isInternal(Element element) {
    var owner = element.getEnclosingElement();
    return element.getAnnotation(Internal.class) != null
        || (owner instanceof TypeElement && isInternal(owner));
  }

  /// A subtype needs access to a constructor and to every abstract method.
  private static boolean isExtensible(TypeElement type, List<Element> members) {
    return !has(type, Modifier.SEALED)
        && (type.getKind().isInterface()
            || ElementFilter.constructorsIn(members).stream().anyMatch(JavaApiReader::isExported))
        && members.stream().allMatch(each -> isExported(each) || !has(each, Modifier.ABSTRACT));
  }

  private boolean isImplied(Element member, TypeElement type, Set<Restriction> onType) {
    if (type.getKind() == ElementKind.RECORD
        && Set.of("equals(java.lang.Object)", "hashCode()", "toString()")
            .contains(member.toString())) {
      return true;
    }
    // A later release could prevent subclasses from overriding a method by declaring it final.
    boolean isOverridable =
        type.getKind().isClass()
            && !onType.contains(Restriction.FINAL)
            && !has(member, Modifier.FINAL);
    return (!isOverridable || elements.isDeprecated(member))
        && !has(member, Modifier.ABSTRACT)
        && elements.getPackageOf(member).getQualifiedName().toString().startsWith("java.");
  }

  private static Set<Restriction> restrictions(Element element) {
    var restrictions = EnumSet.allOf(Restriction.class);
    restrictions.removeIf(each -> !has(element, Modifier.valueOf(each.name())));
    return restrictions;
  }

  private static String typeDeclaration(TypeElement type) {
    // A final class can become a record.
    var kind = type.getKind() == ElementKind.RECORD ? ElementKind.CLASS : type.getKind();
    var text = shorten(type.getQualifiedName().toString()) + typeParameters(type);
    boolean isInner = type.getNestingKind().isNested() && !has(type, Modifier.STATIC);
    return text + (isInner ? " inner " : " ") + kind.name().toLowerCase(Locale.ROOT);
  }

  private String memberDeclaration(Element member) {
    var text = (has(member, Modifier.STATIC) ? "static " : "") + member.getSimpleName();
    if (member instanceof ExecutableElement method) {
      return text + signature(method);
    }
    // The compiler copies the value of a constant into the classes that use it (JLS §13.4.9).
    var value = ((VariableElement) member).getConstantValue();
    text += ": " + name(member.asType());
    return value == null ? text : text + " = " + elements.getConstantExpression(value);
  }

  private String signature(ExecutableElement method) {
    var parameters =
        method.getParameters().stream()
            .map(each -> name(each.asType()).replace("...", "[]"))
            .collect(joining(", "));
    if (method.isVarArgs()) {
      parameters = parameters.replaceFirst("\\[]$", "...");
    }
    var exceptions =
        method.getThrownTypes().stream()
            .filter(this::isChecked)
            .map(JavaApiReader::name)
            .sorted()
            .collect(joining(", "));
    return typeParameters(method)
        + "("
        + parameters
        + ")"
        + (method.getKind() == ElementKind.METHOD ? ": " + name(method.getReturnType()) : "")
        + (exceptions.isEmpty() ? "" : " throws " + exceptions);
  }

  private boolean isChecked(TypeMirror exception) {
    return Stream.of("java.lang.RuntimeException", "java.lang.Error")
        .noneMatch(name -> types.isSubtype(exception, elements.getTypeElement(name).asType()));
  }

  private static String typeParameters(Parameterizable element) {
    var text =
        element.getTypeParameters().stream()
            .map(each ->
                each.getSimpleName()
                    + " extends "
                    + each.getBounds().stream().map(JavaApiReader::name).collect(joining(" & ")))
            .collect(joining(", "));
    return text.isEmpty() ? "" : "<" + text + ">";
  }

  private static String name(TypeMirror type) {
    return shorten(TYPE_ANNOTATION.matcher(type.toString()).replaceAll(""));
  }

  private static String shorten(String name) {
    return OMITTED.matcher(name).replaceAll("");
  }

  private static boolean has(Element element, Modifier modifier) {
    return element.getModifiers().contains(modifier);
  }
}
